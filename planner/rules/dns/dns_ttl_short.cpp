// Answers that clients may hardly keep, so that they depend on DNS all the time.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::dns_ttl_short {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
ttl = 0

[fra]
a = { loadbalancer = 1, services = 2 }
b = { loadbalancer = 1, services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
ttl = 30

[fra]
a = { loadbalancer = 1, services = 2 }
b = { loadbalancer = 1, services = 2 }
)"}};

constexpr int kShortS = 10;  // our threshold

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns || facts.cluster.dns->ttl >= kShortS) return {};
  const model::Dns& dns = *facts.cluster.dns;
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("with a TTL of {} s clients ask DNS {}: they wait for it, and while the DNS servers are "
                              "down nobody connects, though every load balancer works",
                              dns.ttl, dns.ttl == 0 ? "before every connection" : "again and again"),
       .where = dns.where,
       .help = "ttl = 30"}};
}

}  // namespace

extern const Rule rule{
    .name = "dns-ttl-short",
    .severity = text::Severity::warning,
    .summary = "a TTL under 10 seconds makes clients depend on DNS all the time",
    .why =
        "An answer with a TTL of 0 is for the connection in progress only. Every further one waits for DNS first, and "
        "fails when DNS does not answer. A TTL of 30 s carries clients over a short fault of DNS, and saves most of "
        "the "
        "questions. Some resolvers keep answers for longer all the same, so the short TTL is no promise either.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc1035#section-3.2.1",
    .fix = "30 to 60 seconds.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::dns_ttl_short
