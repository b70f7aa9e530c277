// Compares the nodes of a running Swarm with those of its spec.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/drift/differences.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/text/shell_word.hpp"

namespace planner::drift {
namespace {

std::string_view role_in_swarm(model::Role role) { return role == model::Role::manager ? "manager" : "worker"; }

bool is_manager(const live::Node& node) { return node.manager || node.role == "manager"; }

bool is_same_address(const std::string& a, const std::string& b) {
  const auto first = docker::parse_subnet(a), second = docker::parse_subnet(b);
  return first && second ? first->v4 == second->v4 && first->address == second->address : a == b;
}

/// A constraint can ask for it; other labels cannot be in a spec.
bool can_be_planned(const live::Label& label) {
  return docker::is_label_key("node.labels." + label.key) && docker::is_label_value(label.value);
}

}  // namespace

bool some_pool_is_open(const model::Topology& planned) {
  return std::ranges::any_of(
      planned.pools, [](const model::Pool& pool) { return pool.in_swarm && pool.scaling && pool.match.empty(); });
}

namespace {

class NodeComparison {
 public:
  NodeComparison(const model::Topology& planned, const live::Swarm& dump, const Commands& commands)
      : planned_(planned),
        dump_(dump),
        commands_(commands),
        levels_(model::level_labels(planned)),
        labels_(planned.pools.size(), model::Labels{}) {
    for (const model::PoolIndex pool : planned.pools.indices()) {
      labels_[pool] = model::labels_of_pool(planned, pool, levels_);
      for (const auto& [key, value] : labels_[pool]) keys_.insert(key);
    }
  }

  void compare(const RunningNode& running) {
    const live::Node& node = dump_.nodes[running.number];
    if (!running.pool) return add_unknown(running, node);
    const model::Pool& pool = planned_.pools[*running.pool];
    if (node.source == live::NodeSource::inspect) compare_labels(running, node);
    if (live::awaits_promotion(node))
      add(Kind::role, running, "", role_in_swarm(pool.role), "promoted, without a vote", stuck_promotion());
    else if (const std::string_view live = is_manager(node) ? "manager" : "worker"; live != role_in_swarm(pool.role))
      add(Kind::role, running, "", role_in_swarm(pool.role), live, change_role(running, node));
    if (const std::string_view wanted = model::name_of(pool.availability);
        !node.availability.empty() && node.availability != wanted)
      add(Kind::availability, running, "", wanted, node.availability, commands_.migrate());
    compare_engine(running, node, pool.engine);
    if (!running.node) return;
    const std::string& address = planned_.nodes[*running.node].address;
    if (!address.empty() && !node.address.empty() && !is_same_address(address, node.address))
      add(Kind::address, running, "", address, node.address,
          by_hand(
              fmt::format("correct the address in {}, or let the node leave and join again with --advertise-addr {}",
                          commands_.spec, address)));
  }

  void add_absent(model::NodeIndex index) {
    const model::Node& node = planned_.nodes[index];
    const model::Role role = planned_.pools[node.pool].role;
    found.push_back(
        {Kind::absent, node.id, "", "", std::string(model::name_of(role)), std::nullopt, commands_.migrate()});
  }

  void compare_size(model::PoolIndex index, int running) {
    const model::Pool& pool = planned_.pools[index];
    if (!pool.scaling || !pool.in_swarm || pool.match.empty() || running >= pool.scaling->min) return;
    found.push_back({Kind::absent, fmt::format("{}:{}", planned_.places[pool.place].id, model::name_of(pool.role)), "",
                     "", fmt::format("{} at least", pool.scaling->min), std::to_string(running),
                     by_hand("see why the pool is not scaled up")});
  }

  std::vector<Difference> found;

 private:
  void add(Kind kind, const RunningNode& running, std::string what, std::optional<std::string_view> planned,
           std::optional<std::string_view> live, Mend mend) {
    const auto owned = [](std::optional<std::string_view> value) {
      return value ? std::optional<std::string>(*value) : std::nullopt;
    };
    found.push_back({kind, running.name, "", std::move(what), owned(planned), owned(live), std::move(mend)});
  }

  /// Docker refuses to demote a node that is not in the Raft group.
  static Mend stuck_promotion() { return by_hand("let it join the managers first: swarmplan explain promotion-stuck"); }

  /// `migrate` does not touch a manager that Docker calls reachable.
  static Mend remove_replaced(const RunningNode& running) {
    return by_hand(
        fmt::format("first of all remove this stale node, which has no vote: docker node demote {0} && docker "
                    "node rm --force {0}",
                    text::shell_word(running.name)));
  }

  Mend change_role(const RunningNode& running, const live::Node& node) const {
    if (live::is_replaced(node)) return remove_replaced(running);
    if (!is_manager(node) && live::is_down(node)) return by_hand("start it, then run " + commands_.migrate().words);
    return commands_.migrate();
  }

  /// A node that is gone is removed. One that is up may be wanted.
  void add_unknown(const RunningNode& running, const live::Node& node) {
    const std::string_view role = is_manager(node) ? "manager" : "worker";
    if (!is_manager(node) && some_pool_is_open(planned_)) return;
    if (live::is_replaced(node))
      return add(Kind::unknown, running, "", std::nullopt, "manager, without a vote", remove_replaced(running));
    if (live::awaits_promotion(node))
      return add(Kind::unknown, running, "", std::nullopt, "promoted, without a vote", stuck_promotion());
    if (live::is_down(node))
      return add(Kind::unknown, running, "", std::nullopt, fmt::format("{}, down", role), commands_.migrate());
    add(Kind::unknown, running, "", std::nullopt, role,
        by_hand(fmt::format("add it to {}, or take it out: {}", commands_.spec, commands_.migrate().words)));
  }

  /// A key that the spec gives to no node is none of its business.
  void compare_labels(const RunningNode& running, const live::Node& node) {
    const model::Labels& wanted = labels_[*running.pool];
    for (const auto& [key, value] : wanted) {
      const auto has = std::ranges::find(node.labels, key, &live::Label::key);
      if (has != node.labels.end() && has->value == value) continue;
      add(Kind::label, running, key, value,
          has == node.labels.end() ? std::nullopt : std::optional<std::string_view>(has->value), commands_.labels());
    }
    for (const live::Label& label : node.labels)
      if (keys_.contains(label.key) && can_be_planned(label) &&
          std::ranges::none_of(wanted, [&](const auto& each) { return each.first == label.key; }))
        add(Kind::label, running, label.key, std::nullopt, label.value, commands_.labels());
  }

  /// A spec states the lowest version.
  void compare_engine(const RunningNode& running, const live::Node& node, const std::string& wanted) {
    const auto planned = docker::parse_releases(wanted), live = docker::parse_releases(node.engine);
    if (!planned || !live || live->from >= planned->from) return;
    add(Kind::engine, running, "", wanted, node.engine, by_hand(fmt::format("upgrade Docker Engine to {}", wanted)));
  }

  const model::Topology& planned_;
  const live::Swarm& dump_;
  const Commands& commands_;
  std::vector<std::string> levels_;
  IndexedVector<model::PoolIndex, model::Labels> labels_;
  std::set<std::string, std::less<>> keys_;  // of all labels in the spec
};

}  // namespace

std::vector<Difference> node_differences(const model::Topology& planned, const live::Swarm& dump,
                                         const MatchedNodes& matched, const Commands& commands) {
  NodeComparison comparison(planned, dump, commands);
  for (const RunningNode& running : matched.running) comparison.compare(running);
  for (const model::NodeIndex node : matched.absent) comparison.add_absent(node);
  for (const model::PoolIndex pool : planned.pools.indices()) comparison.compare_size(pool, matched.scaled[pool]);
  return std::move(comparison.found);
}

}  // namespace planner::drift
