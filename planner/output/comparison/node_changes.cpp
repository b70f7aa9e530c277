// A local volume stays on its node. Where both reports show the nodes that may run a service, those are compared, and
// otherwise its constraints. A pin to one of the earlier nodes is taken to be on the one with the data.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/output/comparison/aspects.hpp"

namespace planner::comparison {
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
  const auto may_stay = [](const StoredMount& mount) { return mount.reach != "none" && mount.reach != "all"; };
  if (std::ranges::none_of(before.mounts, may_stay) || std::ranges::none_of(after.mounts, may_stay))
    return std::nullopt;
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

ReportChange change_of(const std::string& name, const NodeMove& move) {
  if (move.leaves != Leaves::if_pin_is_wrong && move.leaves != Leaves::maybe)
    return data_left_behind(
        name, move.from, move.to,
        fmt::format(" {}, because {} now runs {}. It starts without that data, unless you copy it before you deploy.",
                    move.from, name, move.to));
  return {.aspect = Aspect::data_left,
          .part = name,
          .kind = "service",
          .before = move.from,
          .after = move.to,
          .worse = move.leaves != Leaves::if_pin_is_wrong,
          .why = move_words(name, move)};
}

/// Up to 0.5.0, a report shows the node of a pinned service only as the one whose loss stops it.
std::vector<ReportChange> changes_of_fatal_nodes(const ReportPair& reports) {
  std::vector<ReportChange> changes;
  for (const PartSummary& part : reports.after.parts) {
    const PartSummary* earlier = reports.earlier_part(part);
    const auto data = reports.after.stored_data.find(part.id);
    if (part.kind != "service" || earlier == nullptr || data == reports.after.stored_data.end() ||
        !has_reach(data->second, "node"))
      continue;
    if (reports.before.complete && earlier->data_lost.empty()) continue;
    const std::string &from = earlier->only_fatal_node, &to = part.only_fatal_node;
    const bool is_real_node = data->second.nodes.contains(to) ||
                              node_demands_of(data->second).contains({"node.hostname", true, text::lower_case(to)});
    if (!from.empty() && from != to && is_real_node)
      changes.push_back(change_of(part.id, {Leaves::certainly, "on " + from, "on " + to}));
  }
  return changes;
}

}  // namespace

std::vector<ReportChange> node_changes(const ReportPair& reports) {
  if (!reports.before.shows_data) return changes_of_fatal_nodes(reports);
  std::set<std::string_view> tools;
  for (const PartSummary& part : reports.after.parts)
    if (!part.required) tools.insert(part.id);
  std::vector<ReportChange> changes;
  for (const auto& [name, now] : reports.after.stored_data) {
    const auto earlier = reports.before.stored_data.find(reports.earlier_name(name));
    if (earlier == reports.before.stored_data.end()) continue;
    // The data of an agent that runs on each node concerns only that node, so it may be lost with the node.
    if (tools.contains(name) && earlier->second.on_each_node && earlier->second.nodes.size() > 1) continue;
    if (const std::optional<NodeMove> move = move_of(earlier->second, now)) changes.push_back(change_of(name, *move));
  }
  return changes;
}

}  // namespace planner::comparison
