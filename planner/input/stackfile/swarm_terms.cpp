// Converts a service to Swarm's terms. Source of the names and defaults: github.com/docker/cli cli/compose/convert
// (service.go, volume.go, compose.go).
#include "planner/input/stackfile/swarm_terms.hpp"

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/model/node_labels.hpp"

namespace planner::stackfile {

model::Service with_placement(model::Service service, const SwarmNodes& nodes) {
  service.constraints = constraints_of(service, nodes);
  if (service.is_global()) service.preferences.clear();  // Swarm ignores the preferences of a global service.
  if (!service.spread_written && !nodes.zone_label) service.preferences.clear();  // The default would have no effect.
  if (service.on.size() != 1 || service.on.front() != model::Role::worker) return service;
  for (model::Text& preference : service.preferences)
    for (const std::string& level : nodes.levels)
      if (!preference.has_variable() && preference == *model::spread_over(level)) {
        preference = model::spread_over(model::spread_label(nodes.levels, level), preference.where);
        break;
      }
  return service;
}

std::vector<model::Attachment> attachments_of(const model::Service& service) {
  std::vector<model::Attachment> networks = service.networks;
  if (service.part_of.empty()) return networks;
  if (networks.empty()) networks.push_back({"default"});
  const std::string alias = service.declared_key();
  for (model::Attachment& network : networks)
    if (std::ranges::count(model::values_of(network.aliases), alias) == 0)
      network.aliases.insert(network.aliases.begin(), alias);
  return networks;
}

std::vector<DeployTimeValue> deploy_time_values(const model::Service& service) {
  std::vector<DeployTimeValue> values;
  const auto add = [&](const char* key, const auto& value) {
    if (value.has_variable())
      values.push_back({key, value.written, value ? docker::default_of(value.written).value_or("") : "", value.where});
  };
  add("deploy.replicas", service.replicas);
  add("deploy.placement.max_replicas_per_node", service.max_per_node);
  add("deploy.resources.reservations.cpus", service.reserved().cpus);
  add("deploy.resources.reservations.memory", service.reserved().memory);
  return values;
}

}  // namespace planner::stackfile
