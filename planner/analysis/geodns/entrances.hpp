#pragma once
// The regions that DNS may give to clients.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::geodns {

/// Its own location, else that of the first place inside it that has one, else that of a place around it.
std::optional<model::Coordinates> location_of(const model::Topology& topology, model::PlaceIndex place);

/// A region with a load balancer that is up.
struct Entrance {
  model::PlaceIndex region{};
  model::Coordinates location;
  std::vector<std::string> addresses;  // IPv4, IPv6, or a host name, as clients reach them; may be empty
};

struct Entrances {
  std::vector<Entrance> regions;                    // sorted by id
  std::vector<model::PlaceIndex> without_location;  // they have a load balancer too, but no distance
  std::map<std::string, int> weights = {};          // of addresses whose weight is not 1
};

int weight_of(const Entrances& entrances, const std::string& address);

Entrances find_entrances(const model::Topology& topology, const failure::Failure& failure);

}  // namespace planner::geodns
