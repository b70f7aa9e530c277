// Finds the node labels of a spec that pin services to their local data.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::stackfile {

/// A label that the spec gives to some of its named nodes, and to no autoscaled pool.
struct CustomLabel {
  std::string key, value;
  std::vector<std::string> nodes = {};
  /// These services have local data, and a constraint that asks for the label.
  std::vector<std::string> services = {};
  int replicas = 0;  // of these services

  /// A pin leaves its services no spare node, or is named like the pins that swarmplan proposes.
  bool is_pin() const;
  std::string text() const { return key + "=" + value; }
};

/// Services that have local data, by their names in the Swarm.
using DataServices = std::map<std::string, const model::Service*>;

DataServices data_services_of(const model::Cluster& cluster);

/// The result is sorted by key and value.
std::vector<CustomLabel> find_custom_labels(const model::Topology& topology, const DataServices& services);

}  // namespace planner::stackfile
