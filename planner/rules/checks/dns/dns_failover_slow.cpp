// How long clients keep asking a region that is down.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dns_failover_slow {
namespace {

constexpr double kSlowS = 300;  // our threshold; the defaults need 100 s

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns || facts.cluster.dns->failover_s <= kSlowS) return {};
  const model::Dns& dns = *facts.cluster.dns;
  const double checks_s = dns.failover_s - dns.ttl;
  return {
      {.severity = text::Severity::warning,
       .message =
           {fmt::format("clients keep asking a dead load balancer for up to {}", text::minutes(dns.failover_s / 60)),
            fmt::format(
                "{:g} s until the health checks notice ({} every {} s, and a timeout of {} s), then the TTL of {} s",
                checks_s, text::counted(dns.check.threshold, "check"), dns.check.interval, dns.check.timeout, dns.ttl)},
       .where = dns.where,
       .help = dns.ttl > checks_s ? "ttl = 60" : "check = { interval = \"10s\", timeout = \"5s\", threshold = 3 }"}};
}

}  // namespace

extern const RulePage page;  // dns_failover_slow.md

extern const Rule rule{
    .name = "dns-failover-slow",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dns_failover_slow
