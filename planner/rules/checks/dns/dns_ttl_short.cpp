// Answers that clients may hardly keep, so that they depend on DNS all the time.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::dns_ttl_short {
namespace {

constexpr int kShortS = 10;  // our threshold

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns || facts.cluster.dns->ttl >= kShortS) return {};
  const model::Dns& dns = *facts.cluster.dns;
  return {
      {.severity = text::Severity::warning,
       .message =
           {fmt::format("with a TTL of {} s clients ask DNS {}", dns.ttl,
                        dns.ttl == 0 ? "before every connection" : "again and again"),
            "they wait for it, and while the DNS servers are down nobody connects, though every load balancer works"},
       .where = dns.where,
       .help = "ttl = 30"}};
}

}  // namespace

extern const RulePage page;  // dns_ttl_short.md

extern const Rule rule{
    .name = "dns-ttl-short",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dns_ttl_short
