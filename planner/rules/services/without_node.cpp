#include "planner/rules/services/without_node.hpp"

#include <utility>

#include "planner/input/systems/service_roles.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules {

void Agents::take(std::span<const model::Service> services, std::span<const model::ServiceRole> roles) {
  for (std::size_t i = 0; i < roles.size(); ++i)
    if (roles[i].agent) names_.insert(services[i].name);
}

bool Agents::has(const model::Service& service) {
  if (!service.is_global()) return false;
  if (const stackfile::StackFile* stack = std::exchange(unread_, nullptr))
    take(stack->services, systems::find_roles(named_services(*stack), {}).of);
  return names_.contains(service.name);
}

text::Finding without_node(const model::Service& service, bool may_wait, std::string cause, text::Finding finding) {
  finding.message = {std::move(cause), service.is_global() ? "it has no task" : "its tasks stay pending forever"};
  if (may_wait) finding.severity = text::Severity::warning;
  return finding;
}

}  // namespace planner::rules
