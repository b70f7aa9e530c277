// Converts a service to Swarm's terms. Source of the names and defaults: github.com/docker/cli cli/compose/convert
// (service.go, volume.go, compose.go).
#include "planner/input/stackfile/swarm_terms.hpp"

#include <algorithm>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::stackfile {
namespace {

constexpr int kUsualFileMode = 0444;

void split_line(std::vector<model::Text>& words, bool& is_shell) {
  if (!is_shell || words.size() != 1 || words.front().has_variable()) return;
  const std::optional<std::vector<std::string>> split = docker::split_words(*words.front());
  if (split) words.assign(split->begin(), split->end());
  is_shell = false;
}

/// If `made_by_stack` is true, the stack creates an object that has no definition. Otherwise that object must exist.
model::Text name_in_swarm(const Stack& stack, const std::vector<yaml::YamlField>& definitions, const model::Text& key,
                          bool made_by_stack) {
  if (key.has_variable()) return key;
  const model::Text scoped(deployed_name(stack.name, *key), key.where);
  const auto found = std::ranges::find(definitions, *key, &yaml::YamlField::key);
  if (found == definitions.end()) return made_by_stack ? scoped : key;
  const StackObject object = read_object(*found);
  if (object.name.is_given()) return object.name;
  return object.external ? key : scoped;
}

void complete_grants(const Stack& stack, const std::vector<yaml::YamlField>& definitions,
                     std::vector<model::FileGrant>& grants) {
  for (model::FileGrant& grant : grants) {
    if (model::is_blank(grant.target)) grant.target = grant.source;
    if (model::is_blank(grant.uid)) grant.uid = "0";
    if (model::is_blank(grant.gid)) grant.gid = "0";
    if (!grant.mode.is_given()) grant.mode = kUsualFileMode;
    grant.source = name_in_swarm(stack, definitions, grant.source, false);
  }
}

}  // namespace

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

model::Service as_deployed(const Stack& stack, model::Service service) {
  const model::ComposeObjects& objects = stack.definitions;
  split_line(service.command, service.command_is_shell);
  split_line(service.entrypoint, service.entrypoint_is_shell);
  service.networks = attachments_of(service);
  if (service.networks.empty()) service.networks.push_back({"default"});
  for (model::Attachment& network : service.networks)
    network.name = name_in_swarm(stack, objects.networks, network.name, true);
  for (model::Mount& mount : service.volumes)
    if (mount.type == "volume" && !mount.source->empty())
      mount.source = name_in_swarm(stack, objects.volumes, mount.source, true);
  complete_grants(stack, objects.secrets, service.secrets);
  complete_grants(stack, objects.configs, service.configs);
  if (service.healthcheck && disables_health_check(service)) service.healthcheck->test = {"NONE"};
  return service;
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
