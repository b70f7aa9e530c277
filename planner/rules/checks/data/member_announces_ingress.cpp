// Reports members of a cluster that may tell their peers their address in the ingress network.
#include <fmt/format.h>

#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::member_announces_ingress {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    const model::Service& service = *member.named->service;
    const model::PortMapping* port = systems::port_that_may_be_announced(system, service);
    if (port == nullptr || !members.has(service)) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} publishes a port through the routing mesh, so each task also has an "
                                 "address in the ingress network",
                                 service.name),
                     fmt::format("{} may announce that one, and its peers cannot reach it there", system.name)},
         .where = port->where,
         .place = service.name,
         .help =
             fmt::format("publish the port with mode: host or not at all, or let its setting {} name the address in "
                         "the network of the cluster",
                         system.announce.substr(0, system.announce.find(' ')))});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // member_announces_ingress.md

extern const Rule rule{
    .name = "member-announces-ingress",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .only_if = "no task of {} announces its address in the ingress network to its peers",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::member_announces_ingress
