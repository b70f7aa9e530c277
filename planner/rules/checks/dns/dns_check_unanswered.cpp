// Reports a DNS health check on a port that no service publishes.
#include <fmt/format.h>

#include "planner/analysis/geodns/health_check.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dns_check_unanswered {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!geodns::check_is_unanswered(cluster)) return {};
  const int port = *cluster.dns->check.port;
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
