#include "planner/base/model/derived_cluster.hpp"

namespace planner::model {

Cluster infrastructure_of(const Cluster& cluster) {
  Cluster derived;
  static_cast<Infrastructure&>(derived) = cluster;
  return derived;
}

Cluster without_nodes(const Cluster& cluster) {
  Cluster derived;
  derived.shared = cluster.shared;
  if (cluster.has_layout()) derived.engines = cluster.engines;
  return derived;
}

}  // namespace planner::model
