#pragma once
// Finds the loopback ports that the conversion has dropped, and words the line that publishes them.
#include <map>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::rules {

/// Those of one service.
struct DroppedPorts {
  const model::ComposeChange* change = nullptr;  // of the first
  std::string table = {};                        // of the service in the spec: "stacks.shop.services.web"
  bool variables_at_deploy = false;              // as in StackSource
  std::vector<std::string> ports = {};           // without their addresses: "8080:80"
};

/// The key is the name of the service in `cluster`. A port counts no longer if the service publishes its target anyway.
std::map<std::string, DroppedPorts> dropped_ports(const model::Cluster& cluster);

/// Returns the condition of the verdict.
text::Bearing without_clients(const DroppedPorts& dropped);

/// Returns a fix whose last line is to be pasted into the spec.
std::string how_to_publish(const DroppedPorts& dropped);

}  // namespace planner::rules
