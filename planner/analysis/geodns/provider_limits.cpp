// Checks the limits of DNS servers and providers. The links give the sources of the limits.
#include "planner/analysis/geodns/provider_limits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/geo_rules.hpp"
#include "planner/analysis/geodns/record_sets.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::geodns {
namespace {

// https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/DNSLimitations.html
constexpr std::size_t kGeoproximityRecords = 30, kRecordsOfOneName = 100, kRecordsInChange = 1000, kHealthChecks = 200;
// https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html
constexpr std::size_t kTemplateResources = 500;
constexpr int kMostNetworksInLua = 50;

/// Source: https://github.com/gdnsd/gdnsd/blob/master/docs/gdnsd-plugin-geoip.pod, "nets"
bool holds_ipv4_as_ipv6(const docker::Subnet& network) {
  constexpr std::array<std::string_view, 4> kTranslated{"::/96", "2001::/32", "2002::/16", "64:ff9b::/96"};
  return std::ranges::any_of(kTranslated, [&](std::string_view text) {
    const docker::Subnet range = *docker::parse_subnet(text);
    return network.bits < range.bits ? docker::inside(network, range) : docker::inside(range, network);
  });
}

std::optional<ProviderLimit> needs_addresses(const std::vector<RegionAddresses>& regions, std::string_view title) {
  const std::vector<RecordType> types = record_types(regions);
  if (regions.empty() || types.empty() || types.back().name != "CNAME") return std::nullopt;
  return ProviderLimit{fmt::format("{} chooses between addresses, and no load balancer has an address", title),
                       "give the fixed addresses of the load balancers, or name route53 or octodns in `providers`"};
}

std::optional<ProviderLimit> knows_only_distance(const model::Cluster& cluster, std::string_view title) {
  constexpr std::size_t kNamed = 4;
  if (cluster.dns->overrides.empty() && (!cluster.residency || cluster.residency->users.empty())) return std::nullopt;
  const std::vector<std::string> clients = clients_against_distance(make_decision_table(cluster));
  if (clients.empty()) return std::nullopt;
  return ProviderLimit{fmt::format("{} gives every client the nearest region, and the spec says otherwise for {}",
                                   title, text::folded(clients, kNamed)),
                       "name octodns, gdnsd or powerdns in `providers`, or take out `overrides` and `residency.users`"};
}

std::optional<ProviderLimit> server_refuses(const model::Cluster& cluster, std::string_view provider) {
  int networks = 0;
  for (const model::DnsOverride& each : cluster.dns->overrides) {
    if (each.network.empty()) continue;
    ++networks;
    if (provider == "gdnsd" && holds_ipv4_as_ipv6(*docker::parse_subnet(each.network)))
      return ProviderLimit{
          fmt::format("gdnsd refuses {}, because IPv4 addresses are translated to addresses in it", each.network),
          "name the IPv4 network in `overrides`"};
  }
  if (provider != "powerdns" || networks <= kMostNetworksInLua) return std::nullopt;
  return ProviderLimit{fmt::format("PowerDNS stops scripts after 1,000 instructions, which is enough for {} networks",
                                   kMostNetworksInLua),
                       "name fewer networks in `overrides`, or name gdnsd in `providers`"};
}

/// Counts the health checks and records in route53.json.
struct Route53Counts {
  std::size_t checks = 0, records = 0, most_of_region = 0;
};

Route53Counts count_for_route53(const model::Cluster& cluster, const std::vector<RegionAddresses>& regions) {
  const std::vector<ServedName> names = served_names(cluster, edges::endpoints_of(cluster));
  Route53Counts counts{.records = cluster.dns->caa.size()};
  for (const RecordType& type : record_types(regions))
    for (const RegionAddresses& region : regions) {
      const std::size_t addresses = (region.*type.addresses).size();
      if (addresses == 0) continue;
      counts.checks += addresses;
      counts.records += addresses;
      counts.most_of_region = std::max(counts.most_of_region, addresses);
      for (const ServedName& name : names)
        if (has_record(cluster, name.name, type) &&
            (!name.region || cluster.topology.places[*name.region].id == region.id))
          ++counts.records;
    }
  return counts;
}

std::optional<ProviderLimit> route53_refuses(const model::Cluster& cluster,
                                             const std::vector<RegionAddresses>& regions) {
  const auto too_many = [](std::string what) {
    return ProviderLimit{std::move(what),
                         "publish fewer names or load balancers, or name gdnsd or powerdns in `providers`"};
  };
  if (regions.size() > kGeoproximityRecords)
    return too_many(fmt::format("Route 53 takes {} geoproximity records of one name, and this plan has {} regions",
                                kGeoproximityRecords, regions.size()));
  const Route53Counts counts = count_for_route53(cluster, regions);
  if (counts.most_of_region > kRecordsOfOneName)
    return too_many(fmt::format("Route 53 takes {} weighted records of one name, and a region has {} load balancers",
                                kRecordsOfOneName, counts.most_of_region));
  if (counts.checks >= kTemplateResources)
    return too_many(fmt::format("a CloudFormation template takes {} resources, and this plan needs {}",
                                kTemplateResources, counts.checks + 1));
  if (counts.records > kRecordsInChange)
    return too_many(
        fmt::format("Route 53 takes {} records in one change, and this plan has {}", kRecordsInChange, counts.records));
  return std::nullopt;
}

std::optional<ProviderLimit> octodns_refuses(const model::Cluster& cluster) {
  if (!cluster.residency || cluster.residency->users.empty()) return std::nullopt;
  const DecisionTable table = make_decision_table(cluster);
  const auto none = std::ranges::find_if(table.rows, [](const Row& row) { return row.order.choices.empty(); });
  if (none == table.rows.end() || table.entrances.regions.empty()) return std::nullopt;
  return ProviderLimit{
      fmt::format("octoDNS answers every country, and residency.users leaves no region for {}", none->country),
      "give a region inside residency.data a load balancer"};
}

}  // namespace

bool names_provider(const model::Dns& dns, std::string_view provider) {
  return dns.providers.empty() ||
         std::ranges::any_of(dns.providers, [&](const std::string& name) { return text::same_word(name, provider); });
}

std::string_view known_provider(std::string_view name) {
  for (const std::string_view provider : kKnownProviders)
    if (text::same_word(provider, name)) return provider;
  return {};
}

std::optional<ProviderLimit> provider_refuses(const model::Cluster& cluster, std::string_view provider) {
  if (provider == "octodns") return octodns_refuses(cluster);
  const std::vector<RegionAddresses> regions = region_addresses(cluster.topology, find_entrances(cluster));
  if (provider == "route53") {
    const std::optional<ProviderLimit> limit = knows_only_distance(cluster, "Route 53");
    return limit ? limit : route53_refuses(cluster, regions);
  }
  const std::string_view title = provider == "bunny" ? "Bunny" : provider == "powerdns" ? "PowerDNS" : provider;
  if (std::optional<ProviderLimit> limit = needs_addresses(regions, title)) return limit;
  return provider == "bunny" ? knows_only_distance(cluster, title) : server_refuses(cluster, provider);
}

std::string why_no_file(const model::Cluster& cluster, std::string_view provider) {
  if (cluster.dns && !names_provider(*cluster.dns, provider))
    return fmt::format("[dns].providers does not name {}", provider);
  if (provider == "gdnsd" || provider == "powerdns") {
    if (std::string why = missing_zone(cluster); !why.empty()) return why;
  } else if (!cluster.dns || cluster.dns->zone.empty()) {
    return "the spec names no zone under [dns]";
  } else if (region_addresses(cluster.topology, find_entrances(cluster)).empty()) {
    return "no load balancer of a region with a location has an address";
  }
  const std::optional<ProviderLimit> limit = provider_refuses(cluster, provider);
  return limit ? limit->what : "";
}

// https://docs.bunny.net/dns/records#health-monitoring
std::optional<ProviderLimit> bunny_check_differs(const model::Cluster& cluster) {
  const PortCheck check = port_check(cluster);
  const std::string fix = fmt::format(
      "check = {{ port = {0} }} under [dns], with a service that answers GET / on port {0}; or another provider",
      kBunnyPort);
  if (check.port != kBunnyPort)
    return ProviderLimit{
        fmt::format("Bunny cannot check port {} and only pings: a load balancer whose proxy has stopped "
                    "stays in DNS as long as its machine is up",
                    check.port),
        fix};
  if (check.path.empty() || check.path == "/") return std::nullopt;
  return ProviderLimit{
      fmt::format("Bunny cannot ask for {}: it keeps a load balancer in DNS as long as port {} answers "
                  "with a status below 500",
                  text::shortened(check.path), kBunnyPort),
      fix};
}

std::optional<ProviderLimit> route53_quota_exceeded(const model::Cluster& cluster, const DecisionTable& table) {
  const std::size_t checks = count_for_route53(cluster, region_addresses(cluster.topology, table.entrances)).checks;
  if (checks <= kHealthChecks) return std::nullopt;
  return ProviderLimit{
      fmt::format("route53.json needs {} health checks, and an AWS account may have {}", checks, kHealthChecks),
      "ask AWS for a higher quota before you deploy it"};
}

// https://github.com/octodns/octodns-route53/blob/main/octodns_route53/provider.py
std::optional<ProviderLimit> octodns_misses_route53(const model::Cluster& cluster, const DecisionTable& table) {
  const auto refused = [](const std::string& why) {
    return ProviderLimit{"octoDNS cannot write this zone to Route 53: " + why,
                         "let octoDNS write to another provider, or name gdnsd or powerdns in `providers`"};
  };
  const std::vector<RegionAddresses> regions = region_addresses(cluster.topology, table.entrances);
  if (regions.empty()) return std::nullopt;
  const std::vector<ServedName> names = served_names(cluster, edges::endpoints_of(cluster));
  std::size_t checks = 0;
  for (const RecordType& type : record_types(regions)) {
    std::size_t codes = 0;
    for (const GeoRule& rule : geo_rules(cluster, table, regions, type))
      if (rule.scope != ClientScope::network) codes += rule.clients.size();
    if (codes > 0 && !table.networks.empty()) return refused("it has rules for networks next to rules for countries");
    if (const std::size_t records = codes + table.networks.size() + 1; records > kRecordsOfOneName)
      return refused(fmt::format("it needs {} records of one name, and Route 53 takes {}", records, kRecordsOfOneName));
    for (const ServedName& name : names)
      if (!name.region && has_record(cluster, name.name, type))
        for (const RegionAddresses& region : regions) checks += (region.*type.addresses).size();
  }
  if (checks <= kHealthChecks) return std::nullopt;
  return refused(
      fmt::format("it needs up to {} health checks, one for each name and address, and an AWS account may "
                  "have {} unless it asks for more",
                  checks, kHealthChecks));
}

}  // namespace planner::geodns
