#include "planner/rules/stack_pins.hpp"

#include <algorithm>

#include "planner/docker/constraint.hpp"
#include "planner/docker/variables.hpp"

namespace planner::rules {

bool is_pin(const std::string& text) {
  if (docker::holds_variable(text)) return true;
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
  return constraint && constraint->equal && !constraint->key.ends_with("role") &&
         constraint->key.find("platform") == std::string::npos;
}

bool is_pinned(const stackfile::StackFileService& service) {
  return std::ranges::any_of(service.constraints, is_pin, &stackfile::WrittenText::text);
}

const stackfile::WrittenText* held_to_role(const stackfile::StackFileService& service, std::string_view role) {
  for (const stackfile::WrittenText& entry : service.constraints) {
    const std::optional<docker::Constraint> asked = docker::parse_constraint(entry.text);
    if (!asked || text::lower_case(asked->key) != "node.role") continue;
    if ((text::lower_case(asked->value) == role) == asked->equal) return &entry;
  }
  return nullptr;
}

bool held_to_windows(const stackfile::StackFileService& service) {
  return std::ranges::any_of(service.constraints, docker::asks_for_windows, &stackfile::WrittenText::text);
}

bool names_one_node(const stackfile::WrittenText& entry) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(entry.text);
  return constraint && constraint->equal && (constraint->key == "node.hostname" || constraint->key == "node.id");
}

}  // namespace planner::rules
