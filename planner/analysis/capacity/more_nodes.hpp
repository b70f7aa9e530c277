#pragma once
// Spreads additional nodes over the domains of one level, so that enough of them are left after the loss of any one.
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace planner::capacity {

/// The additional nodes that must be left after the loss of one domain.
struct NodesLacking {
  std::int64_t count = 0;
  bool takes_nodes = true;  // Additional nodes may be put into this domain.
};

/// Returns the number of nodes to add to each domain, with the smallest sum. Returns nullopt if no numbers are enough,
/// because the only domain that takes nodes lacks some itself.
std::optional<std::vector<std::int64_t>> spread_more_nodes(std::span<const NodesLacking> domains);

}  // namespace planner::capacity
