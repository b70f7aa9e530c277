#pragma once
// Finds the nodes of a Swarm that other nodes may be unable to call. A worker can keep calling the address
// at which it joined, but a manager must call every other manager at the address that this one advertises.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::outage {

/// A manager advertises a private address, while `outside` connect from public ones.
struct PrivateManager {
  const live::Node* node = nullptr;
  std::string endpoint;              // "10.0.0.1:2377"
  std::vector<std::string> outside;  // host names of workers
};

/// Returns the first such manager. A reachable manager with a public address shows that the private one is routed.
std::optional<PrivateManager> private_manager(const live::Swarm& dump);

/// Returns true if the other nodes reach this one by a public address.
bool has_public_address(const live::Node& node);

/// Lists the nodes of a Swarm that are up by the kind of their address. Managers come first.
struct NodesByAddress {
  std::vector<model::NodeIndex> with_private, with_public;
};
NodesByAddress nodes_by_address(const model::Topology& topology, const live::Swarm* dump);

/// "check that b and c reach a at 10.0.0.1:2377"
std::string reach_check_words(const PrivateManager& manager);

}  // namespace planner::outage
