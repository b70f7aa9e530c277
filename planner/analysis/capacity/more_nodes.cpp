// Question: where do the fewest additional nodes go, if the loss of each domain leaves a known number too few?
// Idea: the new nodes of a domain are lost with it. So of N new nodes, a domain that lacks L may take at most N - L.
// N is the smallest number for which these limits add up to N. The nodes are then dealt out in turn.
//
// Example: each of three zones lacks two nodes. With N = 2 no zone may take one. With N = 3 each takes one.
// Cost: the number of domains times N.
#include "planner/analysis/capacity/more_nodes.hpp"

#include <algorithm>

namespace planner::capacity {

std::optional<std::vector<std::int64_t>> spread_more_nodes(std::span<const NodesLacking> domains) {
  const auto limit = [](const NodesLacking& domain, std::int64_t total) {
    return domain.takes_nodes ? total - domain.count : 0;
  };
  const auto is_enough = [&](std::int64_t total) {
    std::int64_t room = 0;
    for (const NodesLacking& domain : domains) room += limit(domain, total);
    return room >= total;
  };
  std::int64_t total = 0;
  for (const NodesLacking& domain : domains) total = std::max(total, domain.count);
  const std::int64_t with_two_domains = 2 * total;  // Each of them can take what the other lacks.
  while (total <= with_two_domains && !is_enough(total)) ++total;
  if (total > with_two_domains) return std::nullopt;
  std::vector<std::int64_t> added(domains.size(), 0);
  std::int64_t left = total;
  for (std::size_t i = 0; left > 0; i = (i + 1) % domains.size())
    if (added[i] < limit(domains[i], total)) {
      ++added[i];
      --left;
    }
  return added;
}

}  // namespace planner::capacity
