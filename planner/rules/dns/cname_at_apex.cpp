// A record at the zone's own name for a load balancer that has a name and no address.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::cname_at_apex {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
records = ["@", "www"]

[fra]
location = { lat = 50.1, lon = 8.7 }
endpoint = "lb-7.provider.example"
a = { services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
records = ["www"]

[fra]
location = { lat = 50.1, lon = 8.7 }
endpoint = "lb-7.provider.example"
a = { services = 2 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->by_name.empty()) return {};
  const model::Dns& dns = *facts.cluster.dns;
  const bool has_record = std::ranges::find(dns.names, dns.zone) != dns.names.end() ||
                          std::ranges::find(dns.domains, dns.zone, &model::OwnDomain::name) != dns.domains.end();
  if (dns.zone.empty() || !has_record) return {};
  const std::vector<std::string> regions = model::place_ids(facts.cluster.topology, facts.dns_weaknesses->by_name);
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("{} is the zone itself and cannot have a CNAME record, but the load balancer of {} has "
                              "a name and no address",
                              dns.zone, text::enumerate(regions)),
       .where = dns.where,
       .help = fmt::format("use www.{}, or a DNS provider that resolves the name itself: ALIAS, ANAME or a "
                           "flattened CNAME",
                           dns.zone)}};
}

}  // namespace

extern const Rule rule{
    .name = "cname-at-apex",
    .severity = text::Severity::warning,
    .summary = "the zone's own name would need a CNAME record, which DNS forbids there",
    .why =
        "A load balancer with a name needs a CNAME record, and a name with a CNAME record can have no other records. "
        "The zone's own name always has SOA and NS records. Some servers refuse such a zone; with others mail and "
        "delegation fail.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc1912#section-2.4",
    .fix = "Use a name below the zone, an address as the `endpoint`, or a DNS provider with alias records.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::cname_at_apex
