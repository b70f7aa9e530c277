#include "planner/analysis/quorum/single_losses.hpp"

#include <algorithm>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/levels.hpp"

namespace planner::quorum {

std::optional<Quorum> count_single_losses(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  const int members = static_cast<int>(model::managers_of(topology).size());
  if (cluster.control == model::Control::decentralized || members == 0) return std::nullopt;
  const std::vector<model::NodeIndex> managers = model::managers_up(topology);
  const Voters voters(static_cast<int>(managers.size()), members);
  Quorum quorum;
  quorum.managers = members;
  quorum.up = voters.up;
  quorum.majority = voters.majority;
  quorum.tolerated = std::max(0, voters.up - voters.majority);
  const std::vector<Domain> domains = domains_of(topology, managers);
  for (std::size_t i = 0; i < domains.size(); ++i) {
    const int left = quorum.up - domains[i].weight();
    quorum.domains.push_back({model::DomainIndex(i), domains[i].weight(), left, left, left >= quorum.majority});
  }
  return quorum;
}

}  // namespace planner::quorum
