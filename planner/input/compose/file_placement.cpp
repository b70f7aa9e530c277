// Finds services of a compose file that choose their nodes themselves.
#include <algorithm>
#include <string>

#include "planner/base/docker/template.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::compose {
namespace {

const yaml::YamlValue* below(const yaml::YamlValue* value, std::string_view key) {
  const yaml::YamlField* field = value == nullptr ? nullptr : value->find(key);
  return field == nullptr ? nullptr : &field->value;
}

}  // namespace

bool places_itself(const yaml::YamlValue& service) {
  const yaml::YamlValue* deploy = below(&service, "deploy");
  const yaml::YamlValue* mode = below(deploy, "mode");
  if (mode != nullptr && docker::with_variables_as(mode->text, "global").starts_with("global")) return true;
  const yaml::YamlValue* constraints = below(below(deploy, "placement"), "constraints");
  return constraints != nullptr &&
         std::ranges::any_of(constraints->items, stackfile::names_nodes, &yaml::YamlValue::text);
}

}  // namespace planner::compose
