#pragma once
// The load balancers that clients may get from DNS.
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
};

/// Load balancers that are up, by region. A drained node serves no clients.
std::vector<Balancer> find_balancers(const model::Topology& topology, const failure::Failure& failure);

/// Returns whether the loss of the domain takes the load balancer.
bool takes(const model::Topology& topology, const model::FailureDomain& domain, const Balancer& balancer);

}  // namespace planner::geodns
