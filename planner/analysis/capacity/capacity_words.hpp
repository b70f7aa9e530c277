#pragma once
// Describes what does not fit. Messages and reports share these texts.
#include <cstdint>
#include <string>
#include <string_view>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::capacity {

/// "1 CPU", "0.5 CPUs", "512 MiB", "2 gpu".
std::string resource_amount(std::string_view resource, std::int64_t amount);

/// "12 replicas of api need nodes with 1 CPU free, but us.west.az-1 has room for only 9"
std::string bottleneck_words(const Bottleneck& bottleneck);

/// Describes the first bottleneck and gives the number of the others.
std::string bottlenecks_words(const CapacityAfter& after);

/// "networks.default has 253 addresses and needs 451: 300 for tasks, 1 for virtual IPs of services and 150 for nodes"
std::string addresses_words(std::string_view network, std::int64_t held, const AddressCount& wanted);

/// "use a /23 subnet or a larger one: …"
std::string addresses_cure(std::int64_t held, const AddressCount& wanted);

/// "add 3 nodes like fra-a-worker-1", or another fix for the bottleneck (by default the first). It names no node if the
/// cluster has no layout, because those are made up.
std::string capacity_cure(const model::Cluster& cluster, const CapacityAfter& after,
                          const Bottleneck* bottleneck = nullptr);

/// Explains why CPUs and memory are not judged: no service reserves them, or the amounts are variables.
std::string unreserved_words(const model::Cluster& cluster);

/// Says in a few words what is lacking: room on the nodes, or addresses.
std::string shortage_clause(const CapacityAfter& after);

}  // namespace planner::capacity
