// Services of a running Swarm whose tasks gather in one place, though others would take some.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/failure/rebalance.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::replicas_bunched {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";

/// The label that the service spreads over first; empty: Swarm spreads it over nodes.
std::string_view spread_label(const live::RunningService& service) {
  if (service.preferences.empty() || !service.preferences.front()->starts_with(kNodeLabels)) return {};
  return std::string_view(*service.preferences.front()).substr(kNodeLabels.size());
}

std::string_view place_of(const live::Node& node, std::string_view label) {
  return label.empty() ? std::string_view(node.id) : live::label_of(node, label);
}

using Nodes = std::vector<const live::Node*>;
using NodesByPlace = std::map<std::string_view, Nodes>;

/// What `rebalance` says of the service.
struct Way {
  std::string fix;
  bool full = false;  // the nodes that may run it have no room
};

/// A forced update restarts every task, which some services do not get over.
std::string update_words(const live::RunningService& service, const failure::Rebalancing& rebalancing) {
  const bool updates = !service.update_state.empty() && !service.update_state.ends_with("completed");
  if (updates) return "let its update end first; then swarmplan rebalance prints the command that spreads the tasks";
  const bool may_have_data = service.placement_unknown || !rebalancing.update.risk.empty();
  const char* first = rebalancing.waits_for_tasks || service.listed
                          ? ""
                          : "add a health check or an update delay, unless the image has a health check; then ";
  return fmt::format("{}{}{}; swarmplan rebalance lists all such services, in an order that leaves room for each",
                     may_have_data ? "if its tasks keep no data on their nodes: " : "", first,
                     failure::command_of(rebalancing.update));
}

Way way_of(const live::RunningService& service, const failure::Rebalance& rebalance) {
  for (const failure::Rebalancing& each : rebalance.updates)
    if (each.update.service == service.name) return {update_words(service, each)};
  for (const failure::LeftUneven& each : rebalance.left_alone)
    if (each.service == service.name)
      return {fmt::format("move one member at a time, with the tools of {}: a forced update may take its quorum",
                          each.quorum)};
  if (std::ranges::count(rebalance.rescaled, service.name, &failure::Rescaling::service) > 0)
    return {"make room by scaling down, and then scale up again; swarmplan rebalance prints the commands", true};
  if (std::ranges::count(rebalance.stuck, service.name) > 0)
    return {"add a node or reserve less, because a forced update would move nothing; then run swarmplan rebalance",
            true};
  return {"swarmplan rebalance prints the commands that spread the tasks"};
}

/// Plays the updates only if there is a finding on a service that may lack room.
class Ways {
 public:
  explicit Ways(const Facts& facts) : facts_(facts) {
    for (std::size_t i = 0; i < facts.stack.services.size(); ++i) numbers_.emplace(facts.stack.services[i].name, i);
  }

  Way of(const live::RunningService& service) {
    if (const auto number = numbers_.find(service.name); number != numbers_.end())
      if (const auto plain = failure::rebalance_with_room(facts_.cluster, facts_.stack, number->second))
        return way_of(service, *plain);
    if (!rebalance_) rebalance_ = failure::find_rebalance(facts_.cluster, facts_.stack);
    return way_of(service, *rebalance_);
  }

 private:
  const Facts& facts_;
  std::map<std::string_view, std::size_t> numbers_;  // in the stack
  std::optional<failure::Rebalance> rebalance_;
};

/// A finding if some place has two tasks fewer than the fullest, and a node that takes one. Without a spread the places
/// are nodes, and only one with more than half of the tasks counts.
std::optional<text::Finding> judge(const live::RunningService& service, const Nodes& on, const NodesByPlace& places,
                                   Ways& ways) {
  const std::string_view label = spread_label(service);
  std::map<std::string_view, std::size_t> tasks;
  for (const live::Node* node : on) ++tasks[place_of(*node, label)];
  const auto fullest = *std::ranges::max_element(tasks, {}, [](const auto& entry) { return entry.second; });
  const bool all = tasks.size() == 1;
  if (fullest.second < 2 || (label.empty() && 2 * fullest.second <= on.size())) return {};
  const auto takes_one = [&](const live::Node* node) {
    return (service.max_per_node == 0 || std::ranges::count(on, node) < *service.max_per_node) &&
           live::may_run(service, *node);
  };
  for (const auto& [place, nodes] : places) {
    if (tasks[place] + 2 > fullest.second) continue;
    const auto other = std::ranges::find_if(nodes, takes_one);
    if (other == nodes.end()) continue;
    const std::string where = label.empty() ? "on " + live::name_of(*places.at(fullest.first).front())
                              : fullest.first.empty()
                                  ? fmt::format("on nodes without the label {}", label)
                                  : fmt::format("where {} is {}", label, text::shortened(fullest.first));
    const Way way = ways.of(service);
    const bool reserves = service.reserved().nano_cpus() > 0 || *service.reserved().memory > 0;
    const std::string taker = reserves ? "a node" : live::name_of(**other);  // that one may be full
    const std::string elsewhere = way.full
                                      ? "the other nodes have no room for them"
                                      : fmt::format("{} elsewhere could take some{}", taker,
                                                    service.placement_unknown ? " unless a constraint forbids it" : "");
    return text::Finding{
        .severity = 2 * fullest.second > on.size() ? text::Severity::warning : text::Severity::info,
        .message = {fmt::format("{}: {}its {} tasks run {}, and {}", service.name,
                                all ? "" : fmt::format("{} of ", fullest.second), on.size(), where, elsewhere),
                    fmt::format("one loss stops {}", all ? "them all" : "more than its share")},
        .where = service.where,
        .place = service.name,
        .help = way.fix};
  }
  return {};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dump) return {};
  const live::Swarm& dump = *facts.dump;
  Ways ways(facts);
  std::map<std::string_view, const live::Node*> nodes;
  for (const live::Node& node : dump.nodes) nodes.emplace(node.id, &node);
  std::map<std::string_view, NodesByPlace> by_label;
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services) {
    Nodes on;
    for (const live::Task& task : service.tasks)
      if (const auto node = nodes.find(task.node); task.should_run() && node != nodes.end()) on.push_back(node->second);
    if (service.is_global() || model::is_run_once(service) || on.size() < 2) continue;
    NodesByPlace& places = by_label[spread_label(service)];
    if (places.empty())
      for (const live::Node& node : dump.nodes) places[place_of(node, spread_label(service))].push_back(&node);
    if (std::optional<text::Finding> finding = judge(service, on, places, ways))
      findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace planner::rules::replicas_bunched
