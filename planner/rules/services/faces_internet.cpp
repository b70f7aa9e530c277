#include "planner/rules/services/faces_internet.hpp"

#include <algorithm>
#include <optional>

#include "planner/base/docker/address.hpp"

namespace planner::rules {

bool faces_internet(const model::Topology& topology) {
  const auto is_public = [](const model::Node& node) {
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    return !node.public_address.empty() || (address && !docker::is_private(*address));
  };
  return model::has_load_balancer(topology) || std::ranges::any_of(topology.nodes, is_public);
}

}  // namespace planner::rules
