// The constraint that makes a service wait for the node of its data, instead of starting elsewhere without it.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/fixes/proposals.hpp"

namespace planner::fixes {
namespace {

/// The node of its task if the input shows that, else the first that may run it.
std::optional<model::NodeIndex> node_with_data(const Asked& asked) {
  const std::vector<model::NodeIndex> nodes = asked.tasks_seen() ? asked.part.fatal_nodes : nodes_of(asked);
  const auto is_worker = [&](model::NodeIndex node) {
    return model::role_of(asked.topology(), node) == model::Role::worker;
  };
  if (nodes.empty()) return std::nullopt;
  const auto worker = std::ranges::find_if(nodes, is_worker);
  return worker == nodes.end() ? nodes.front() : *worker;
}

}  // namespace

bool hold_to_data(const Asked& asked, std::map<std::string, NodeLabel>& labels, Fix& fix) {
  const application::Part& part = asked.part;
  if (!asked.service || !part.restarts_empty || part.held || part.members != 1 || part.is_member() ||
      (part.data.staying.empty() && !part.data.unmounted && part.hazard))
    return false;
  const model::Service& service = asked.cluster().services[*asked.service];
  const std::optional<model::NodeIndex> node = node_with_data(asked);
  if (!node || service.per_zone) return false;
  const std::string& host = asked.topology().nodes[*node].id;

  const auto is_labelled = [&](const stackfile::MountData& mount) {
    const auto found = labels.find(mount.name);
    return found != labels.end() && (!asked.tasks_seen() || found->second.nodes.front() == host);
  };
  const auto shared = std::ranges::find_if(part.data.staying, is_labelled);
  const bool fresh = shared == part.data.staying.end();
  const NodeLabel label = fresh ? NodeLabel{free_label(asked, service), "true", {host}, true} : labels.at(shared->name);
  for (const stackfile::MountData& mount : part.data.staying)
    if (mount.name != "a volume") labels.emplace(mount.name, label);

  const std::string constraint = fmt::format("node.labels.{} == true", label.key);
  if (fresh) fix.edit.labels.push_back(label);
  fix.edit.services[*asked.service].added = {constraint};
  fix.words = fmt::format(
      "hold {} to the node that has its data, so that it waits instead of starting empty: label that "
      "node, and add the constraint {}",
      part.id, constraint);
  return true;
}

}  // namespace planner::fixes
