#pragma once
// The one model of the ingress: the addresses that are in the DNS records, and the regions that they lead to. The DNS
// files, the verdict, `dns resolve`, `simulate` and the HTML page all use it. An address at which no port answers is in
// no record, and a load balancer that is in no record serves nobody.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::geodns {

/// A node, a pool that scales by itself, or a managed load balancer.
struct Balancer {
  model::PlaceIndex region{};
  model::PlaceIndex place{};               // zone or rack; of a managed one the place that has the endpoint
  std::optional<model::PoolIndex> pool{};  // nullopt: managed
  std::optional<model::NodeIndex> node{};  // nullopt: managed, or a pool that scales
  std::string address{};                   // IPv4, IPv6, or a host name, as clients reach it; may be empty
  std::string second_address{};            // of the other family; may be empty
};

/// Load balancers that are up, by region. A drained node serves no clients.
std::vector<Balancer> find_balancers(const model::Topology& topology, const failure::Failure& failure);

/// Returns whether the loss of the domain takes the load balancer.
bool takes(const model::Topology& topology, const model::FailureDomain& domain, const Balancer& balancer);

/// Its own location, else that of the first place inside it that has one, else that of a place around it.
std::optional<model::Coordinates> location_of(const model::Topology& topology, model::PlaceIndex place);

/// A region with a load balancer that is up.
struct Entrance {
  model::PlaceIndex region{};
  model::Coordinates location;
  std::vector<std::string> addresses;  // IPv4, IPv6, or a host name, as clients reach them; may be empty
};

/// Says why the records lack a region that has a load balancer and a location.
enum class Unlisted { port_closed, no_address, only_private, only_name, only_ipv6 };

struct UnlistedRegion {
  model::PlaceIndex region{};
  Unlisted why = Unlisted::no_address;
};

struct Entrances {
  std::vector<Entrance> regions;                    // sorted by id
  std::vector<model::PlaceIndex> without_location;  // they have a load balancer too, but no distance
  std::map<std::string, int> weights = {};          // of addresses whose weight is not 1
  std::vector<UnlistedRegion> unlisted = {};
  /// The routing mesh of this engine does not answer at IPv6 addresses, so the records lack those of these regions.
  std::vector<model::PlaceIndex> without_ipv6 = {};
  /// These regions have IPv6 addresses in the records, and the spec does not say whether its engine answers there.
  std::vector<model::PlaceIndex> with_doubtful_ipv6 = {};
};

int weight_of(const Entrances& entrances, const std::string& address);

/// Returns the regions in the records of which a load balancer serves clients after the failure.
Entrances find_entrances(const model::Cluster& cluster, const failure::Failure& failure);

/// Returns all regions in the records.
Entrances find_entrances(const model::Cluster& cluster);

/// Returns the load balancers on which the application's port is open.
std::vector<Balancer> answering_balancers(const model::Cluster& cluster);

/// Returns those of them that are up, and that every client can get from the records. Clients with only IPv4 count, so
/// a load balancer with only IPv6 is among them only if none has IPv4.
std::vector<Balancer> serving_balancers(const model::Cluster& cluster, const failure::Failure& failure);
std::vector<Balancer> serving_balancers(const model::Cluster& cluster);

/// Returns a clause for each region and each kind of address that the records lack: "ap.sin has no location".
std::vector<std::string> left_out_words(const model::Topology& topology, const Entrances& entrances);

}  // namespace planner::geodns
