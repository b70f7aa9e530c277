// Reports Redis replicas that reach their primary through its virtual IP, so that Sentinel learns a wrong address for
// them.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::sentinel_behind_virtual_ip {
namespace {

bool is_sentinel(const model::Service& service) {
  const std::optional<systems::Server>& server = systems::server_of(service);
  return server && server->system->name == "Redis Sentinel";
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (std::ranges::none_of(stack.services, is_sentinel)) return {};
  const std::vector<systems::NamedService> services = named_services(stack);
  const systems::ServiceNames names(services);
  std::vector<text::Finding> findings;
  for (const systems::NamedService& named : services) {
    const model::Service& service = *named.service;
    const model::Service* primary = systems::primary_behind_virtual_ip(named, services, names);
    if (primary == nullptr) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} reaches its primary through the virtual IP of {}, so the primary reports "
                                 "it to Sentinel with the address of Swarm's load balancer",
                                 service.name, primary->name),
                     "Sentinel cannot reach this replica and never promotes it"},
         .where = service.command.empty() ? service.where : service.command.front().where,
         .place = service.name,
         .help = fmt::format("set deploy.endpoint_mode: dnsrr on {}, or start each replica with "
                             "--replica-announce-ip and the address of its own container",
                             primary->name)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // sentinel_behind_virtual_ip.md

extern const Rule rule{
    .name = "sentinel-behind-virtual-ip",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::sentinel_behind_virtual_ip
