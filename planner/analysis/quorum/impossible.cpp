// Question: can any distribution of managers over the existing places reach this goal?
// Model: n managers are in D disjoint domains that contain every place, in any numbers. After the loss of any k domains
// and m further nodes a majority must be left.
//
// Theorem 1. D ≥ 2k + 1. Split the domains into ⌈D/k⌉ groups of at most k. If D ≤ 2k, there are at most two groups, and
// one of them has at least half of the managers, so its loss leaves no majority. With D = 2k + 1 and one manager in
// each, k + 1 of 2k + 1 are left. Theorem 2. For a given n the even spread is best, because no other has a smaller sum
// of its k largest shares. So n managers can reach the goal if and only if n − (k largest of the even spread) − m ≥
// ⌊n/2⌋ + 1; the smallest such n is found by trying. With enough domains it exists, because n / 2 − k n / D grows with
// n.
//
// Example: two zones, survive any one: D = 2 < 3. Three zones, one zone and one node together, max_managers = 7: for
// n = 7 as 3-2-2, 7 − 3 − 1 = 3 < 4; n = 9 leaves 9 − 3 − 1 = 5, 5 are needed. The goal needs nine managers, but only
// seven are allowed.
//
// Cost: linear in the number tried.
// Source: own; theorem 1 is the pigeonhole principle.
#include "planner/analysis/quorum/impossible.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

/// Returns the number of domains that can have managers if every zone of the Swarm is in exactly one; else nullopt.
std::optional<int> covering_domains(const model::Topology& topology, std::string_view level) {
  IndexedVector<model::PlaceIndex, std::vector<model::DomainIndex>> owners(
      topology.places.size());  // number of domains that contain the whole place
  for (const model::DomainIndex i : topology.domains.indices()) {
    const model::FailureDomain& domain = topology.domains[i];
    if (domain.level != level) continue;
    if (domain.place) owners[*domain.place].push_back(i);
    for (const model::PlaceIndex place : domain.whole_places) owners[place].push_back(i);
  }
  std::set<model::DomainIndex> inhabited;
  for (const model::PlaceIndex i : topology.places.indices()) {
    if (topology.places[i].level != model::Level::zone || topology.places[i].edge) continue;
    std::size_t times = 0;
    for (std::optional<model::PlaceIndex> here = i; here; here = topology.places[*here].parent) {
      times += owners[*here].size();
      inhabited.insert(owners[*here].begin(), owners[*here].end());
    }
    if (times != 1) return std::nullopt;
  }
  return static_cast<int>(inhabited.size());
}

/// True if n managers, spread evenly over D domains, reach the goal. D = 0 means single nodes only.
bool reachable(int n, int domains, int lost, int nodes) {
  const int largest = domains == 0 ? 0 : lost * (n / domains) + std::min(lost, n % domains);
  return n - largest - std::min(nodes, n - largest) >= majority_of(n);
}

std::optional<int> fewest_managers(int domains, int lost, int nodes) {
  const int enough = 4 * (lost + nodes + 1) * std::max(1, domains);
  for (int n = 1; n <= enough; ++n)
    if (reachable(n, domains, lost, nodes)) return n;
  return std::nullopt;
}

}  // namespace

std::optional<Impossible> impossible_because(const model::Cluster& cluster, const model::SurvivalGoal& goal) {
  Impossible result;
  int levels = 0;
  for (const auto& [level, count] : goal.losses) {
    if (level == model::name_of(model::Level::node)) {
      result.nodes = count;
      continue;
    }
    const std::optional<int> domains = covering_domains(cluster.topology, level);
    if (!domains) continue;
    ++levels;
    result.level = level;
    result.domains = *domains;
    result.lost = count;
    result.needed_domains = count <= 500'000 && *domains < 2 * count + 1 ? 2 * count + 1 : 0;
    if (result.needed_domains > 0) return result;
  }
  if (!cluster.goals.max_managers || levels > 1 || (levels == 0 && result.nodes == 0)) return std::nullopt;
  if (result.lost + result.nodes > 1000 || result.domains > 1000) return std::nullopt;
  result.allowed_managers = cluster.goals.max_managers->count;
  const std::optional<int> fewest = fewest_managers(result.domains, result.lost, result.nodes);
  if (!fewest || *fewest <= result.allowed_managers) return std::nullopt;
  result.needed_managers = *fewest;
  return result;
}

}  // namespace planner::quorum
