#pragma once
// Predicts the region to which each supported DNS server or provider sends one client after a failure, if it runs the
// GeoDNS configuration that `swarmplan plan` writes. Providers can disagree, because some know only the client's
// country and others its coordinates.
#include <optional>
#include <string_view>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::geodns {

/// Says where a DNS client is.
struct ClientAt {
  /// The code follows ISO 3166-1: "FR".
  std::string_view country;
  /// Without coordinates, the client may be anywhere in the country.
  std::optional<model::Coordinates> point;
  /// The user can assign client networks to regions in [dns].overrides. This entry covers the client's network, and
  /// takes precedence over `country` and `point`. The pointer is null if there is none.
  const model::DnsOverride* network = nullptr;
};

struct ProviderAnswer {
  /// The name is "route53" or "powerdns", for example.
  std::string_view provider;
  /// The client is sent to this region. The value is nullopt if all regions that the provider lists for it are down.
  std::optional<model::PlaceIndex> serves;
  /// An edge is a site outside the Swarm that forwards requests to it. Only some health checks notice an edge that is
  /// up but cannot reach the Swarm. swarmplan's report assumes one kind of check for all providers. If true, this
  /// provider has the other kind, and so keeps more or fewer edges in DNS after this failure than the report says.
  bool health_check_differs = false;
};

/// Returns an answer for each provider that the user's spec file selects, in a fixed order (kKnownProviders). It omits
/// a provider that cannot express the configuration, such as Bunny if no load balancer has an IP address. `cluster` is
/// the parsed spec, and must have DNS settings (`cluster.dns`). `failure` says which of its nodes, zones and links are
/// down.
std::vector<ProviderAnswer> provider_answers(const model::Cluster& cluster, const failure::Failure& failure,
                                             const ClientAt& client);

}  // namespace planner::geodns
