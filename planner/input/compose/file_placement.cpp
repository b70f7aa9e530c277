// Settles where a service runs, from its keys of Compose and the own keys of the spec.
#include <algorithm>
#include <string>
#include <tuple>

#include "planner/base/docker/template.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/service_tree.hpp"

namespace planner::compose {
namespace {

const yaml::YamlValue* below(const yaml::YamlValue* value, std::string_view key) {
  const yaml::YamlField* field = value == nullptr ? nullptr : value->find(key);
  return field == nullptr ? nullptr : &field->value;
}

}  // namespace

bool places_itself(const yaml::YamlValue& service, const model::Service& spec) {
  const yaml::YamlValue* deploy = below(&service, "deploy");
  const yaml::YamlValue* mode = below(deploy, "mode");
  if (mode != nullptr && docker::with_variables_as(mode->text, "global").starts_with("global")) return true;
  const yaml::YamlValue* constraints = below(below(deploy, "placement"), "constraints");
  const bool has_where = spec.compose_keys && spec.compose_keys->is_written_as("deploy.placement.constraints", "where");
  return constraints != nullptr && std::ranges::any_of(constraints->items, [&](const yaml::YamlValue& each) {
           return (!has_where || each.where.file > 0) && stackfile::names_nodes(each.text);
         });
}

model::Service with_own_keys(model::Service service, const model::Service& spec) {
  service.where = spec.where;
  service.on = spec.on;
  service.on_written = spec.on_written;
  service.arch = spec.arch;
  service.constraints.insert(service.constraints.end(), spec.constraints.begin(), spec.constraints.end());
  service.edge = spec.edge;
  service.per_zone = spec.per_zone;
  service.strict_zone = spec.strict_zone;
  service.uses = spec.uses;
  service.compose_keys = spec.compose_keys;
  if (spec.per_zone) service.replicas = spec.replicas;
  if (spec.per_zone || spec.mode.is_given()) service.mode = model::mode_of(spec.is_global(), service.is_job());
  if (spec.spread_written || !service.spread_written) service.preferences = spec.preferences;
  service.spread_written = service.spread_written || spec.spread_written;

  // The stack file has the variables and labels in this order.
  std::stable_partition(service.env.begin(), service.env.end(),
                        [](const model::Pair& each) { return !stackfile::is_bare(each.value); });
  std::ranges::stable_sort(service.labels, {}, [](const model::Pair& each) { return std::tie(*each.name); });
  return service;
}

}  // namespace planner::compose
