// Reports members of a cluster whose health check passes only with peers, whose names resolve only once they are
// healthy.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::health_check_needs_peers {
namespace {

std::string advice_for(const systems::System& system) {
  if (system.own_check.empty()) return "remove the health check; if the image has one, set healthcheck.disable: true";
  return fmt::format("use a health check that asks only this member, such as `{}`, or none", system.own_check);
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (std::ranges::none_of(stack.services, [](const model::Service& each) { return each.healthcheck.has_value(); }))
    return {};
  const std::vector<systems::NamedService> services = named_services(stack);
  const systems::ServiceNames names(services);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    const std::string part = systems::check_that_needs_peers(system, member, names);
    if (part.empty() || !members.has(*member.named->service)) continue;
    const model::Service& service = *member.named->service;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("the health check of services.{} uses \"{}\", which needs a quorum of {}, and Swarm "
                                 "resolves the name of a task only once it is healthy",
                                 service.name, part, system.name),
                     "the members never find each other"},
         .where = service.healthcheck->test.back().where,
         .place = service.name,
         .help = advice_for(system),
         .bearing = {text::Bearing::Kind::certain,
                     fmt::format("the health check of {} needs its peers, whose names resolve only once they are "
                                 "healthy, so the cluster never forms",
                                 service.name)}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // health_check_needs_peers.md

extern const Rule rule{
    .name = "health-check-needs-peers",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::health_check_needs_peers
