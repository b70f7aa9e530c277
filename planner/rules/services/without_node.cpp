#include "planner/rules/services/without_node.hpp"

#include <utility>

#include "planner/input/systems/side_services.hpp"

namespace planner::rules {

text::Finding without_node(const model::Service& service, std::string cause, text::Finding finding, bool are_drained) {
  finding.message = {std::move(cause), service.is_global() ? "it has no task" : "its tasks stay pending forever"};
  if (!are_drained && systems::has_shape_of_agent(service)) finding.severity = text::Severity::warning;
  return finding;
}

}  // namespace planner::rules
