#pragma once
// The overlay networks that a stack uses, and how many addresses each has for them.
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::capacity {

/// Instead of a number of addresses: the address pool has none left for this network.
constexpr std::int64_t kNoSubnet = -1;

struct OverlayNetwork {
  std::string name;            // its key in the stack; "ingress": the one of published ports
  bool external = false;       // made outside the stack: taken for as large as Swarm makes it by itself
  std::int64_t addresses = 0;  // for tasks, services and nodes; or kNoSubnet
  std::vector<const model::Service*> services = {};  // of the stack, that are on it
};

/// Without networks whose subnet is a variable. `network` is that of the Swarm. `stack` must outlive them.
std::vector<OverlayNetwork> overlay_networks(const stackfile::Stack& stack, const model::Network& network);
std::vector<OverlayNetwork> overlay_networks(std::span<const model::Service> services,
                                             std::span<const yaml::YamlField> definitions,
                                             const model::Network& network);

bool has_virtual_ip(const model::Service& service);

/// Who wants addresses of one network.
struct AddressCount {
  std::int64_t tasks = 0;
  std::int64_t virtual_ips = 0;  // one a service, none with endpoint_mode dnsrr
  std::int64_t nodes = 0;        // that run a task on it; of the ingress network all of the Swarm
  std::int64_t kept = 0;         // by tasks of lost nodes

  std::int64_t sum() const { return tasks + virtual_ips + nodes + kept; }
};

/// On as few nodes as there may be: one.
AddressCount least_addresses(const OverlayNetwork& network);

struct AddressRisk {
  std::string network;
  bool now = false;  // it may lack addresses even before a loss
};

/// The services of the stack on a network that may have no address for the replacement of a lost task.
std::map<const model::Service*, AddressRisk> address_risks(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                           stackfile::EligibleNodes& nodes);

}  // namespace planner::capacity
