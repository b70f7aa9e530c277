// Reports a DNS health check on a port that no service publishes.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::dns_check_unanswered {
namespace {

bool may_answer(const model::Service& service, int checked) {
  return service.placeholder || std::ranges::any_of(service.ports, [&](const model::PortMapping& port) {
           return port.has_variable() || (port.published == checked && port.protocol == "tcp");
         });
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!cluster.dns || !cluster.dns->check.port || facts.cluster.services_unread || cluster.services.empty()) return {};
  const int port = *cluster.dns->check.port;
  // A managed load balancer has ports of its own.
  if (std::ranges::any_of(cluster.topology.places, [](const model::Place& place) { return !place.endpoint.empty(); }) ||
      std::ranges::any_of(cluster.services, [&](const model::Service& service) { return may_answer(service, port); }))
    return {};
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("DNS checks port {}, which no service publishes", port),
                   "unless another program answers there, all load balancers count as down, and DNS never fails over"},
       .where = cluster.dns->where,
       .help = "check a port that a service publishes, or publish this one"}};
}

}  // namespace

extern const RulePage page;  // dns_check_unanswered.md

extern const Rule rule{
    .name = "dns-check-unanswered",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dns_check_unanswered
