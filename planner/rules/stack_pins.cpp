#include "planner/rules/stack_pins.hpp"

#include <algorithm>

#include "planner/base/docker/constraint.hpp"

namespace planner::rules {

bool is_pin(const model::Text& text) {
  if (!text) return true;
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*text);
  return constraint && constraint->equal && !constraint->key.ends_with("role") &&
         constraint->key.find("platform") == std::string::npos;
}

bool is_pinned(const model::Service& service) { return std::ranges::any_of(service.constraints, is_pin); }

const model::Text* held_to_role(const model::Service& service, std::string_view role) {
  for (const model::Text& entry : service.constraints) {
    const std::optional<docker::Constraint> asked = docker::parse_constraint(*entry);
    if (!asked || text::lower_case(asked->key) != "node.role") continue;
    if ((text::lower_case(asked->value) == role) == asked->equal) return &entry;
  }
  return nullptr;
}

bool held_to_windows(const model::Service& service) {
  return std::ranges::any_of(service.constraints,
                             [](const model::Text& text) { return docker::asks_for_windows(*text); });
}

bool names_one_node(const model::Text& entry) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
  return constraint && constraint->equal && (constraint->key == "node.hostname" || constraint->key == "node.id");
}

}  // namespace planner::rules
