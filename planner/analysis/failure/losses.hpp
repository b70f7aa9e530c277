#pragma once
// For decentralized plans: the nodes that survive each single loss, by role, and how clients reach each zone.
#include <vector>

#include "planner/base/model/topology.hpp"

namespace planner::failure {

struct DomainLoss {
  model::DomainIndex domain{};
  model::RoleCounts lost;
  model::RoleCounts left;
};

/// Returns one loss per failure domain, in the order of Topology::domains.
std::vector<DomainLoss> single_losses(const model::Topology& topology);

/// How clients reach the service hosts of a zone.
struct ZoneEntry {
  model::PlaceIndex zone{};
  int loadbalancers = 0;  // nodes in the zone
  int services = 0;       // service hosts in the zone
  bool managed = false;   // the zone or a place above it has an endpoint
  bool reserve = false;   // load balancers elsewhere send requests to its hosts when their own fail, as haproxy.sh does
};

/// Returns every zone that has service hosts, in place order.
std::vector<ZoneEntry> zone_entries(const model::Topology& topology);

}  // namespace planner::failure
