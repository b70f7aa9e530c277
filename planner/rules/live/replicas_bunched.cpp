// Services of a running Swarm whose tasks gather in one place, though others would take some.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_attributes.hpp"
#include "planner/rules/may_run.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::replicas_bunched {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";

/// The label that the service spreads over first; empty: Swarm spreads it over nodes.
std::string_view spread_label(const live::DumpedService& service) {
  if (service.preferences.empty() || !service.preferences.front()->starts_with(kNodeLabels)) return {};
  return std::string_view(*service.preferences.front()).substr(kNodeLabels.size());
}

std::string_view place_of(const live::DumpedNode& node, std::string_view label) {
  return label.empty() ? std::string_view(node.id) : live::label_of(node, label);
}

using Nodes = std::vector<const live::DumpedNode*>;
using NodesByPlace = std::map<std::string_view, Nodes>;

/// A forced update restarts every task, which some services do not get over.
std::string fix_of(const live::DumpedService& service) {
  const bool updates = !service.update_state.empty() && !service.update_state.ends_with("completed");
  if (updates) return "let its update end first; then swarmplan rebalance prints the command that spreads the tasks";
  if (service.placement_unknown || !service.volumes.empty())
    return "if its tasks keep no data on their nodes: docker service update --force SERVICE; swarmplan rebalance lists "
           "all such services";
  return "docker service update --force SERVICE; swarmplan rebalance lists all such services";
}

/// A finding if some place has two tasks fewer than the fullest, and a node that takes one. Without a spread the places
/// are nodes, and only one with more than half of the tasks counts.
std::optional<text::Finding> judge(const live::DumpedService& service, const Nodes& on, const NodesByPlace& places) {
  const std::string_view label = spread_label(service);
  std::map<std::string_view, std::size_t> tasks;
  for (const live::DumpedNode* node : on) ++tasks[place_of(*node, label)];
  const auto fullest = *std::ranges::max_element(tasks, {}, [](const auto& entry) { return entry.second; });
  const bool all = tasks.size() == 1;
  if (fullest.second < 2 || (label.empty() && 2 * fullest.second <= on.size())) return {};
  const auto takes_one = [&](const live::DumpedNode* node) {
    return (service.max_per_node == 0 || std::ranges::count(on, node) < *service.max_per_node) &&
           may_run(service, *node);
  };
  for (const auto& [place, nodes] : places) {
    if (tasks[place] + 2 > fullest.second) continue;
    const auto other = std::ranges::find_if(nodes, takes_one);
    if (other == nodes.end()) continue;
    const std::string where = label.empty() ? "on " + live::name_of(*places.at(fullest.first).front())
                              : fullest.first.empty()
                                  ? fmt::format("on nodes without the label {}", label)
                                  : fmt::format("where {} is {}", label, text::shortened(fullest.first));
    return text::Finding{.severity = 2 * fullest.second > on.size() ? text::Severity::warning : text::Severity::info,
                         .message = fmt::format(
                             "{}: {}its {} tasks run {}, and {} elsewhere could take some{}: one loss stops {}",
                             service.name, all ? "" : fmt::format("{} of ", fullest.second), on.size(), where,
                             live::name_of(**other), service.placement_unknown ? " unless a constraint forbids it" : "",
                             all ? "them all" : "more than its share"),
                         .where = service.where,
                         .place = service.name,
                         .help = fix_of(service)};
  }
  return {};
}

std::vector<text::Finding> check(const live::Dump& dump) {
  std::map<std::string_view, const live::DumpedNode*> nodes;
  for (const live::DumpedNode& node : dump.nodes) nodes.emplace(node.id, &node);
  std::map<std::string_view, std::vector<const live::DumpedNode*>> tasks;  // by service: the node of each
  for (const live::DumpedTask& task : dump.tasks)
    if (const auto node = nodes.find(task.node); task.desired == "running" && node != nodes.end())
      tasks[task.service].push_back(node->second);
  std::map<std::string_view, NodesByPlace> by_label;
  std::vector<text::Finding> findings;
  for (const live::DumpedService& service : dump.services) {
    const std::vector<const live::DumpedNode*>& on = tasks[service.id];
    if (service.is_global() || service.is_job() || on.size() < 2) continue;
    NodesByPlace& places = by_label[spread_label(service)];
    if (places.empty())
      for (const live::DumpedNode& node : dump.nodes) places[place_of(node, spread_label(service))].push_back(&node);
    if (std::optional<text::Finding> finding = judge(service, on, places)) findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // replicas_bunched.md

extern const Rule rule{
    .name = "replicas-bunched",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::replicas_bunched
