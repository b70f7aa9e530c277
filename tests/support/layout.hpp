#pragma once
// Builds a Cluster without a spec, for tests of later stages: one line for each zone.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

/// `id` is "group.region.zone" or "region.zone", with ".rack" after a four-part id: "us.west.az-1", "fra.a".
struct ZoneLine {
  std::string id;
  int managers = 0;
  int loadbalancers = 0;
  int workers = 0;
  int services = 0;
};

/// Zones in the order given; places with the same parent must be adjacent. Decentralized if any zone has services. The
/// k-th zone gets the source line k + 1.
model::Cluster layout(const std::vector<ZoneLine>& zones);

/// Adds a declared domain over places; call it in order of level, then id.
void declare_domain(model::Cluster& cluster, const std::string& level, const std::string& id,
                    const std::vector<std::string>& places);

/// The documents' own centralized layout: 12 managers, 8 load balancers, 80 workers, or `workers` in each of its 8 zones.
model::Cluster documents_layout(int workers = 10);

}  // namespace planner::test
