#pragma once
// Which region answers each country after a failure. If an edge is up but reaches no home, its HAProxy still accepts
// connections and fails each request, so only a health check that asks for a path notices.
#include <optional>
#include <string_view>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/geodns/entrances.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::geodns {

/// True if the provider asks by HTTP, and no service at the edges answers on that port. Requires [dns].
bool check_reaches_home(const model::Cluster& cluster, std::string_view provider);

/// The same for all providers that the spec names; if it names none, for the check that it describes.
bool check_reaches_home(const model::Cluster& cluster);

/// The regions that pass the health check after the failure.
Entrances entrances_after(const model::Cluster& cluster, const failure::Failure& failure);
Entrances entrances_after(const model::Cluster& cluster, const failure::Failure& failure, bool reaches_home);

struct CountryServed {
  std::string_view country;                 // "FR"
  std::optional<model::PlaceIndex> before;  // while everything works; nullopt: no answer
  std::optional<model::PlaceIndex> serves;  // nullopt: no load balancer is left
};

/// All countries, by code. Returns nothing if the spec has no [dns], or no region with a load balancer and a location.
std::vector<CountryServed> countries_after(const model::Cluster& cluster, const failure::Failure& failure);

/// The same for the networks of [dns].overrides, in their order; `country` is the network. Keeps references to the
/// cluster.
std::vector<CountryServed> networks_after(const model::Cluster& cluster, const failure::Failure& failure);

}  // namespace planner::geodns
