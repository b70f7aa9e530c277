// Reports a service with 0 replicas that is not a job, and that the application needs.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/input/systems/service_roles.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::service_without_replicas {
namespace {

bool has_no_replicas(const model::Service& service) {
  return !service.is_global() && !model::is_run_once(service) && service.replicas && *service.replicas == 0;
}

/// Returns the services that the report takes for optional. The stack of a dump lacks the labels that show it.
std::set<std::string> optional_services(const FileAndLayout& in) {
  std::set<std::string> names;
  const auto add = [&](const std::vector<model::Service>& services, const std::vector<model::ServiceRole>& roles) {
    for (std::size_t i = 0; i < roles.size(); ++i)
      if (roles[i].optional != model::Optional::no) names.insert(services[i].name);
  };
  add(in.stack.services, systems::find_roles(named_services(in.stack), {}).of);
  add(in.layout.services, in.layout.roles);
  return names;
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  if (std::ranges::none_of(in.stack.services, has_no_replicas)) return findings;
  const std::set<std::string> optional = optional_services(in);
  for (const model::Service& service : in.stack.services)
    if (has_no_replicas(service) && !optional.contains(service.name))
      findings.push_back({.severity = text::Severity::info,
                          .message = fmt::format("services.{} has 0 replicas, so it does not run", service.name),
                          .where = service.where,
                          .place = service.name,
                          .help = "give it replicas, or the label swarmplan.optional=true if the application does not "
                                  "need it"});
  return findings;
}

}  // namespace

extern const RulePage page;  // service_without_replicas.md

extern const Rule rule{
    .name = "service-without-replicas",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::service_without_replicas
