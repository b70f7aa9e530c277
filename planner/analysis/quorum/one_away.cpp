// Question: how close is the layout to losing the quorum, and is any manager useless?
// Model: a manager is useless if without it every level survives as many losses as with it. With an odd number none is:
// without one the majority is the same, so one fewer may be down. With an even number one is useless for single
// failures, but the places may survive less without it. So one manager of each place is tried.
// Example: managers 2, 1, 1 in a, b, c; 3 are needed. Without one manager of a, 1-1-1 has a majority of 2 and survives
// the loss of any zone, while today the loss of a is fatal. So that manager is worse than useless.
// Cost: levels times places with managers.
// Source: own.
#include "planner/analysis/quorum/one_away.hpp"

#include <algorithm>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/worst_loss.hpp"
#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

constexpr std::size_t kPlacesTried = 256;

/// True if every level survives as many losses without this manager.
bool spared(const model::Cluster& cluster, const Quorum& quorum, const std::vector<Domain>& domains, int manager) {
  const int managers = quorum.managers - 1;
  const int tolerated = managers - majority_of(managers);
  if (tolerated < quorum.tolerated) return false;
  std::vector<Domain> fewer = domains;
  for (Domain& domain : fewer) std::erase(domain.managers, manager);
  const std::vector<std::string_view> unnamed(at(quorum.managers));
  for (const LevelDomains& level : by_level(cluster.topology, fewer, quorum.managers)) {
    const LevelQuorum* now = find_level(quorum, level.level);
    if (now == nullptr || now->survives == 0) continue;
    if (worst_loss(std::vector<AnyOf>{{&level, now->survives}}, 0, unnamed).at_most > tolerated) return false;
  }
  return true;
}

}  // namespace

OneAway find_one_away(const model::Cluster& cluster, const Quorum& quorum) {
  const model::Topology& topology = cluster.topology;
  const std::vector<model::NodeIndex> managers = model::managers_up(topology);
  OneAway result;
  for (const DomainQuorum& entry : quorum.domains) {
    const std::string& id = topology.domains[entry.domain].id;
    if (entry.side < quorum.majority) result.fatal.push_back(id);
    if (entry.side == quorum.majority && entry.side < quorum.up) result.last_straw.push_back(id);
  }
  for (std::size_t i = 0; quorum.tolerated == 0 && i < managers.size(); ++i)
    result.fatal.push_back(topology.nodes[managers[i]].id);
  if (quorum.managers % 2 != 0 || quorum.up < quorum.managers) return result;
  const std::vector<Domain> domains = domains_of(topology, managers);
  std::size_t tried = 0;
  for (std::size_t i = 0; i < managers.size() && tried < kPlacesTried; ++i) {
    const model::PlaceIndex place = model::place_of(topology, managers[i]);
    if (i > 0 && place == model::place_of(topology, managers[i - 1])) continue;
    ++tried;
    if (spared(cluster, quorum, domains, static_cast<int>(i))) result.buys_nothing.push_back(topology.places[place].id);
  }
  return result;
}

}  // namespace planner::quorum
