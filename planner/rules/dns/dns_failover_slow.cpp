// How long clients keep asking a region that is down.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::dns_failover_slow {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
ttl = 3600

[fra]
a = { loadbalancer = 1, services = 2 }
b = { loadbalancer = 1, services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
ttl = 60

[fra]
a = { loadbalancer = 1, services = 2 }
b = { loadbalancer = 1, services = 2 }
)"}};

constexpr double kSlowS = 300;  // our threshold; the defaults need 100 s

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns || facts.cluster.dns->failover_s <= kSlowS) return {};
  const model::Dns& dns = *facts.cluster.dns;
  const double checks_s = dns.failover_s - dns.ttl;
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format(
           "clients keep asking a dead load balancer for up to {}: {:g} s until the health checks notice ({} every "
           "{} s, and a timeout of {} s), then the TTL of {} s",
           text::minutes(dns.failover_s / 60), checks_s, text::counted(dns.check.threshold, "check"),
           dns.check.interval, dns.check.timeout, dns.ttl),
       .where = dns.where,
       .help = dns.ttl > checks_s ? "ttl = 60" : "check = { interval = \"10s\", timeout = \"5s\", threshold = 3 }"}};
}

}  // namespace

extern const Rule rule{
    .name = "dns-failover-slow",
    .severity = text::Severity::warning,
    .summary = "clients keep asking a dead load balancer for over 5 minutes",
    .why =
        "At worst a load balancer dies right after a check. DNS leaves it out after interval × threshold + timeout, "
        "and a client that asked just before keeps the answer for the TTL: 10 s × 3 + 10 s + 60 s = 100 s; with a TTL "
        "of an hour, 3640 s. Amazon recommends a TTL of 60 s or less with health checks.\n"
        "Source: https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/resource-record-sets-values-geoprox.html",
    .fix = "Shorten the TTL or the health checks, whichever takes longer. The limit of 300 s is swarmplan's own.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::dns_failover_slow
