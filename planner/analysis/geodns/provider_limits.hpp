#pragma once
// Checks a cluster's GeoDNS setup against the limits of each supported DNS server and provider (Bunny, gdnsd, octoDNS,
// PowerDNS, Route 53). The lint rules, `swarmplan dns resolve` and the files of `swarmplan plan` all rely on these
// checks. The setup comes from the [dns] table of the spec, the user's TOML file; a DecisionTable lists which regions
// serve each country. `cluster` is the parsed spec, and `table` must be built from it.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "planner/analysis/geodns/decision_table.hpp"

namespace planner::geodns {

/// The generated powerdns.zone and dns.json list at most this many regions for a country: a client needs the ninth only
/// when eight are down at once.
constexpr std::size_t kMostChoices = 8;

/// Bunny's health monitor can send HTTP requests only to this port. Otherwise it can only ping.
constexpr int kBunnyPort = 80;

/// Describes to the user a limit that the cluster runs into. The checks below return nullopt if there is none.
struct ProviderLimit {
  std::string what;  // This clause states the problem and names the provider.
  std::string fix;   // This advice says how to avoid the problem.
};

/// Returns whether the spec wants a configuration for the provider: [dns].providers either lists it or is empty.
bool names_provider(const model::Dns& dns, std::string_view provider);

/// Returns "bunny", "gdnsd", "octodns", "powerdns" or "route53" if `name` equals it apart from case, and otherwise "".
/// Every `provider` parameter in this file takes one of these five names.
std::string_view known_provider(std::string_view name);

/// Returns why the provider cannot serve this cluster at all. Like every check that returns a ProviderLimit, it
/// requires `cluster.dns` to be set.
std::optional<ProviderLimit> provider_refuses(const model::Cluster& cluster, std::string_view provider);

/// Returns why `plan` writes no file for the provider, or "" if it writes one. Either names_provider is false, the spec
/// lacks something such as the DNS zone, or provider_refuses returns a limit.
std::string why_no_file(const model::Cluster& cluster, std::string_view provider);

/// Returns how Bunny's health check falls short of the one that the spec asks for.
std::optional<ProviderLimit> bunny_check_differs(const model::Cluster& cluster);

/// Returns the AWS account quota that the generated route53.json exceeds.
std::optional<ProviderLimit> route53_quota_exceeded(const model::Cluster& cluster, const DecisionTable& table);

/// Returns why octoDNS cannot apply the generated octodns.yaml to Route 53.
std::optional<ProviderLimit> octodns_misses_route53(const model::Cluster& cluster, const DecisionTable& table);

}  // namespace planner::geodns
