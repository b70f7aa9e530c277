// Finds services of a compose file that choose their nodes themselves.
#include <algorithm>
#include <string>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

const yaml::YamlValue* below(const yaml::YamlValue* value, std::string_view key) {
  const yaml::YamlField* field = value == nullptr ? nullptr : value->find(key);
  return field == nullptr ? nullptr : &field->value;
}

/// A variable may name any node, a manager too.
bool names_nodes(const yaml::YamlValue& item) {
  const std::optional<docker::Constraint> constraint =
      docker::parse_constraint(docker::with_variables_as(item.text, "manager"));
  if (!constraint) return docker::holds_variable(item.text);
  const std::string key = text::lower_case(constraint->key);
  const std::string value = text::lower_case(constraint->value);
  if (key == "node.role") return constraint->equal ? value == "manager" : value == "worker";
  return constraint->equal && (key == "node.id" || key == "node.hostname" || key == "node.ip" ||
                               key.starts_with("node.labels.") || key.starts_with("engine.labels."));
}

}  // namespace

bool places_itself(const yaml::YamlValue& service) {
  const yaml::YamlValue* deploy = below(&service, "deploy");
  const yaml::YamlValue* mode = below(deploy, "mode");
  if (mode != nullptr && docker::with_variables_as(mode->text, "global").starts_with("global")) return true;
  const yaml::YamlValue* constraints = below(below(deploy, "placement"), "constraints");
  return constraints != nullptr && std::ranges::any_of(constraints->items, names_nodes);
}

}  // namespace planner::compose
