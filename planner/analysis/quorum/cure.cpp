// Question: if the loss of one domain loses the quorum, which distribution of the managers prevents that?
// Model: n managers are in disjoint domains, and t = (n − 1) / 2 rounded down may be lost, so no domain may have more
// than t.
//
// Two domains never suffice: one of them has n / 2 managers or more, and n / 2 > t. With three or more an even spread
// suffices: ⌈n/3⌉ ≤ t for every odd n ≥ 3. With a and b managers in two domains, x managers in a third one make the
// layout safe if each of a, b, x is less than half of a + b + x: x > |a − b| and x < a + b. The smallest x is |a − b| +
// 1, which works if both a and b are at least 1. For an odd n the third domain needs at least one manager: the others
// have t each.
//
// Example: four managers, two in us and two in eu: t = 1, losing either leaves 2 of 4, 3 are needed. One in a third
// place: 2 + 2 + 1, t = 2. Fewer: 1 + 1 + 1, t = 1.
//
// Cost: linear in domains and managers.
// Source: the majority rule, https://docs.docker.com/engine/swarm/raft/
#include "planner/analysis/quorum/cure.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <map>
#include <numeric>
#include <span>

#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

constexpr int kMostRecommended = 7;  // https://docs.docker.com/engine/swarm/admin_guide/

struct Holding {
  std::string id;
  std::vector<model::NodeIndex> managers;
};

int tolerated(int managers) { return managers - majority_of(managers); }
int made_odd(int managers) { return managers % 2 == 0 ? managers - 1 : managers; }
int count_of(const Holding& holding) { return static_cast<int>(holding.managers.size()); }

bool outside_swarm(const model::Topology& topology, model::PlaceIndex index) {
  const model::Place& place = topology.places[index];
  if (place.edge) return true;
  return place.level == model::Level::group &&
         std::ranges::all_of(place.children, [&](model::PlaceIndex child) { return outside_swarm(topology, child); });
}

std::vector<Holding> holdings_of(const model::Topology& topology, std::string_view level) {
  std::vector<Holding> holdings;
  const std::vector<model::NodeIndex> managers = model::managers_of(topology);
  for (const model::FailureDomain& domain : topology.domains) {
    if (domain.level != level || (domain.place && outside_swarm(topology, *domain.place))) continue;
    Holding holding{domain.id, {}};
    std::ranges::set_intersection(model::nodes_of(topology, domain), managers, std::back_inserter(holding.managers));
    holdings.push_back(std::move(holding));
  }
  if (level != model::name_of(model::Level::node)) return holdings;
  // A single node holds few managers, so a few free nodes are enough.
  constexpr std::size_t enough = 8;
  for (const model::NodeIndex node : topology.nodes.indices()) {
    if (holdings.size() >= managers.size() + enough) break;
    const bool manager = model::role_of(topology, node) == model::Role::manager;
    if (!topology.pools[topology.nodes[node].pool].in_swarm) continue;
    holdings.push_back(
        {topology.nodes[node].id, manager ? std::vector<model::NodeIndex>{node} : std::vector<model::NodeIndex>{}});
  }
  return holdings;
}

bool partition(std::span<const Holding> holdings, int managers) {
  std::vector<model::NodeIndex> all;
  for (const Holding& holding : holdings) all.insert(all.end(), holding.managers.begin(), holding.managers.end());
  std::ranges::sort(all);
  return static_cast<int>(all.size()) == managers && std::ranges::adjacent_find(all) == all.end();
}

// Spreads an odd n over the existing one or two domains and enough new ones to make three.
std::vector<std::pair<std::string, int>> over_three(std::span<const Holding> holdings, int n) {
  std::vector<std::pair<std::string, int>> layout;
  for (const Holding& holding : holdings) layout.emplace_back(holding.id, tolerated(n));
  while (layout.size() < 2) layout.emplace_back("", tolerated(n));
  layout.emplace_back("", n - 2 * tolerated(n));
  return layout;
}

void mend_impossible(Cure& cure, std::span<const Holding> holdings, int managers) {
  cure.impossible = true;
  int below = std::max(managers, 3) + 1;
  if (holdings.size() == 2 && count_of(holdings[0]) > 0 && count_of(holdings[1]) > 0) {
    cure.add_in_third = std::abs(count_of(holdings[0]) - count_of(holdings[1])) + 1;
    below = managers + cure.add_in_third;
  }
  const int fewer = std::min(kMostRecommended, made_odd(below - 1));
  if (fewer >= 3) cure.fewer = over_three(holdings, fewer);
}

// Returns the number of managers per domain. The remainder goes to the domains with most managers today, so that few
// must move.
std::vector<int> even_spread(std::span<const Holding> holdings, int managers) {
  const int domains = static_cast<int>(holdings.size());
  std::vector<std::size_t> fullest(holdings.size());
  std::iota(fullest.begin(), fullest.end(), 0U);
  std::ranges::stable_sort(fullest, std::greater<>(), [&](std::size_t i) { return holdings[i].managers.size(); });
  std::vector<int> counts(holdings.size(), managers / domains);
  for (int i = 0; i < managers % domains; ++i) ++counts[fullest[at(i)]];
  return counts;
}

// Returns the managers in the order in which they should leave: always the last one of the zone or rack that has most.
std::vector<model::NodeIndex> fullest_first(const model::Topology& topology,
                                            const std::vector<model::NodeIndex>& managers) {
  std::map<model::PlaceIndex, int> so_far;
  std::vector<std::pair<int, model::NodeIndex>> ranked;
  for (const model::NodeIndex node : managers) ranked.emplace_back(++so_far[model::place_of(topology, node)], node);
  std::ranges::sort(ranked, std::greater<>());
  std::vector<model::NodeIndex> order;
  for (const auto& [rank, node] : ranked) order.push_back(node);
  return order;
}

std::vector<ManagerMove> moves_to(const model::Topology& topology, std::span<const Holding> holdings,
                                  const std::vector<int>& counts) {
  std::vector<ManagerMove> moves;
  for (std::size_t i = 0; i < holdings.size(); ++i) {
    if (count_of(holdings[i]) <= counts[i]) continue;
    std::vector<model::NodeIndex> leaving = fullest_first(topology, holdings[i].managers);
    leaving.resize(leaving.size() - at(counts[i]));
    for (const model::NodeIndex node : leaving) moves.push_back({topology.nodes[node].id, holdings[i].id, ""});
  }
  std::size_t next = 0;
  for (std::size_t i = 0; i < holdings.size(); ++i)
    for (int have = count_of(holdings[i]); have < counts[i]; ++have, ++next) {
      if (next == moves.size()) moves.push_back({"", "", ""});
      moves[next].to = holdings[i].id;
    }
  return moves;
}

void balance(Cure& cure, const model::Topology& topology, std::span<const Holding> holdings, int managers) {
  const int n = std::max(3, made_odd(managers));
  const std::vector<int> counts = even_spread(holdings, n);
  for (std::size_t i = 0; i < holdings.size(); ++i)
    if (counts[i] > 0) cure.balanced.emplace_back(holdings[i].id, counts[i]);
  cure.balanced_spare = tolerated(n) - *std::ranges::max_element(counts);
  cure.moves = moves_to(topology, holdings, counts);
}

}  // namespace

std::optional<Cure> cure_for(const model::Topology& topology, const Quorum& quorum, std::string_view level) {
  Cure cure;
  cure.level = level;
  const std::vector<Holding> holdings = holdings_of(topology, level);
  for (const Holding& holding : holdings)
    if (count_of(holding) > quorum.tolerated) cure.fatal.push_back(holding.id);
  if (cure.fatal.empty()) return std::nullopt;
  if (!partition(holdings, quorum.managers)) return cure;
  if (holdings.size() < 3)
    mend_impossible(cure, holdings, quorum.managers);
  else
    balance(cure, topology, holdings, quorum.managers);
  return cure;
}

std::optional<model::Level> outermost_level(const model::Topology& topology) {
  for (const model::Level level : {model::Level::group, model::Level::region, model::Level::zone}) {
    int count = 0;
    for (const model::PlaceIndex place : topology.places.indices())
      if (topology.places[place].level == level && !outside_swarm(topology, place)) ++count;
    if (count > 1) return level;
  }
  return std::nullopt;
}

}  // namespace planner::quorum
