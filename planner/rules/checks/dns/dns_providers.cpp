// What the provider and the servers of a zone can do.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::cname_at_apex {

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

}  // namespace planner::rules::cname_at_apex

namespace planner::rules::dns_provider_limit {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!facts.dns || cluster.dns->providers.empty()) return {};
  const auto serves = [&](std::string_view provider) {
    return geodns::names_provider(*cluster.dns, provider) && !geodns::provider_refuses(cluster, provider);
  };
  std::vector<text::Finding> findings;
  const auto add = [&](const std::optional<geodns::ProviderLimit>& limit, text::Severity severity) {
    if (limit)
      findings.push_back(
          {.severity = severity, .message = limit->what, .where = cluster.dns->where, .help = limit->fix});
  };
  if (serves("bunny")) add(geodns::bunny_check_differs(cluster), text::Severity::warning);
  if (serves("route53")) add(geodns::route53_quota_exceeded(cluster, *facts.dns), text::Severity::warning);
  // Unless the spec names Route 53 too, nothing says that octoDNS writes there.
  if (serves("octodns"))
    add(geodns::octodns_misses_route53(cluster, *facts.dns),
        geodns::names_provider(*cluster.dns, "route53") ? text::Severity::warning : text::Severity::info);
  return findings;
}

}  // namespace planner::rules::dns_provider_limit

namespace planner::rules::dns_provider_without_file {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns) return {};
  std::vector<text::Finding> findings;
  for (const std::string& provider : facts.cluster.dns->providers) {
    const std::string_view known = geodns::known_provider(provider);
    text::Finding finding{.severity = text::Severity::warning, .where = facts.cluster.dns->where};
    if (known.empty()) {
      finding.message = {fmt::format("`plan` writes no file for the DNS provider {}", provider),
                         fmt::format("it knows {}", text::enumerate({geodns::kKnownProviders.begin(),
                                                                     geodns::kKnownProviders.end()}))};
      finding.help = "give the answers in dns.json to your provider with a tool of your own";
    } else if (const auto limit = geodns::provider_refuses(facts.cluster, known)) {
      finding.message = {fmt::format("`plan` writes no file for {}", provider), limit->what};
      finding.help = limit->fix;
    } else {
      continue;
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace planner::rules::dns_provider_without_file

namespace planner::rules::dns_servers_in_one_place {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || !facts.dns_weaknesses->name_servers) return {};
  const model::FailureDomain& domain = facts.cluster.topology.domains[*facts.dns_weaknesses->name_servers];
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("all {} DNS servers of {} are in {}", facts.cluster.dns->servers.size(),
                                   facts.cluster.dns->zone.empty() ? "the zone" : facts.cluster.dns->zone, domain.id),
                       "after its loss no client finds the load balancers elsewhere"},
           .where = facts.cluster.dns->where,
           .place = domain.id,
           .help = fmt::format("add a server outside {} to [dns].servers", domain.id)}};
}

}  // namespace planner::rules::dns_servers_in_one_place
