// A local volume stays on its node. Where both sides show the nodes that may run a service, those are compared, and
// otherwise its constraints. A pin to one of the earlier nodes is taken to be on the one with the data.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>

#include "planner/analysis/left_data/data_changes.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::left_data {
namespace {

enum class Leaves : std::uint8_t { if_pin_is_wrong, maybe, certainly };

struct NodeMove {
  Leaves leaves = Leaves::certainly;
  std::string from, to;  // The texts read like "on w1" or "in fra.a".
};

/// Holds a placement constraint in a normalized spelling. It may have variables, which Docker's grammar refuses.
struct NodeDemand {
  std::string key;
  bool equal = true;
  std::string value;

  std::string words() const { return fmt::format("{} {} {}", key, equal ? "==" : "!=", value); }
  friend auto operator<=>(const NodeDemand&, const NodeDemand&) = default;
};

std::set<NodeDemand> node_demands_of(const StoredData& data) {
  std::set<NodeDemand> demands;
  for (std::string constraint : data.constraints) {
    std::erase(constraint, ' ');
    const std::size_t sign = std::min(constraint.find("=="), constraint.find("!="));
    if (sign == std::string::npos) continue;
    NodeDemand demand{constraint.substr(0, sign), constraint[sign] == '=',
                      text::lower_case(constraint.substr(sign + 2))};
    if (demand.key == "node.role" && !demand.equal)
      demand = {demand.key, true, demand.value == "manager" ? "worker" : "manager"};
    demands.insert(std::move(demand));
  }
  return demands;
}

bool exclude_each_other(const NodeDemand& first, const NodeDemand& second) {
  if (first.key != second.key || (!first.equal && !second.equal)) return false;
  return first.equal == second.equal ? first.value != second.value : first.value == second.value;
}

/// Returns the constraints that choose nodes by name or label, and that `other` lacks.
std::vector<std::string> pins_only_in(const std::set<NodeDemand>& demands, const std::set<NodeDemand>& other) {
  std::vector<std::string> pins;
  for (const NodeDemand& demand : demands)
    if (demand.equal && !other.contains(demand) && stackfile::picks_nodes(demand.words()))
      pins.push_back(demand.words());
  return pins;
}

std::optional<NodeMove> move_by_constraints(const StoredData& before, const StoredData& after) {
  const auto on_node_with = [](const std::vector<std::string>& constraints) {
    return constraints.empty() ? "on any node" : "on a node with " + text::enumerate(constraints);
  };
  const std::set<NodeDemand> earlier = node_demands_of(before), now = node_demands_of(after);
  if (earlier == now) return std::nullopt;
  for (const NodeDemand& old_one : earlier)
    for (const NodeDemand& new_one : now)
      if (exclude_each_other(old_one, new_one))
        return NodeMove{Leaves::certainly, on_node_with({old_one.words()}), on_node_with({new_one.words()})};
  const std::vector<std::string> dropped = pins_only_in(earlier, now), added = pins_only_in(now, earlier);
  if (added.empty()) return std::nullopt;
  return NodeMove{dropped.empty() ? Leaves::if_pin_is_wrong : Leaves::maybe, on_node_with(dropped),
                  on_node_with(added)};
}

template <class Names>
std::string few_names(const Names& names, std::string_view last) {
  constexpr std::size_t kNamed = 3;
  const std::vector<std::string> all(names.begin(), names.end());
  if (all.size() <= kNamed) return text::join(all, last);
  return fmt::format("{}, {}{}{} others", all[0], all[1], last, all.size() - 2);
}

/// Compares the eligible nodes. If `places` is true, the data stays in a zone or region, so those are compared.
std::optional<NodeMove> move_by_nodes(const StoredData& before, const StoredData& after, bool places) {
  const std::set<std::string>& earlier = places ? before.places : before.nodes;
  const std::set<std::string>& now = places ? after.places : after.nodes;
  std::vector<std::string> gone;
  std::ranges::set_difference(earlier, now, std::back_inserter(gone));
  if (gone.empty()) return std::nullopt;
  const std::string on = places ? "in " : "on ";
  NodeMove move{Leaves::certainly, on + few_names(gone, before.on_each_node ? " and " : " or "),
                on + few_names(now, after.on_each_node ? " and " : " or ")};
  if (before.on_each_node || gone.size() == earlier.size()) return move;
  move.leaves = std::ranges::includes(earlier, now) ? Leaves::if_pin_is_wrong : Leaves::maybe;
  return move;
}

bool has_reach(const StoredData& data, std::string_view reach) {
  return std::ranges::count(data.mounts, reach, &StoredMount::reach) > 0;
}

std::optional<NodeMove> move_of(const StoredData& before, const StoredData& after) {
  if (!has_local_data(before) || !has_local_data(after)) return std::nullopt;
  if (!before.places.empty() && !after.places.empty()) return move_by_nodes(before, after, true);
  std::optional<NodeMove> move = before.nodes.empty() || after.nodes.empty() ? move_by_constraints(before, after)
                                                                             : move_by_nodes(before, after, false);
  if (move && !has_reach(before, "node")) move->leaves = std::min(move->leaves, Leaves::maybe);
  return move;
}

std::string move_words(const std::string& name, const NodeMove& move) {
  if (move.leaves == Leaves::if_pin_is_wrong)
    return fmt::format("{} now runs only {}. Check that its data is there, or it starts empty.", name, move.to);
  return fmt::format(
      "The deploy may leave the data of {0} behind {1}, because {0} now runs {2}. Check that the data is there, or "
      "copy it before you deploy.",
      name, move.from, move.to);
}

}  // namespace

std::optional<DataChange> node_change(const std::string& service, const StoredData& before, const StoredData& after) {
  const std::optional<NodeMove> move = move_of(before, after);
  if (!move) return std::nullopt;
  if (move->leaves != Leaves::certainly)
    return DataChange{move->from, move->to, move->leaves == Leaves::maybe, move_words(service, *move)};
  return data_left_behind(
      service, move->from, move->to,
      fmt::format(" {}, because {} now runs {}. It starts without that data, unless you copy it before you deploy.",
                  move->from, service, move->to));
}

}  // namespace planner::left_data
