// Route 53 takes 100 geolocation records of a name, and octoDNS makes one for each code in a rule. So a continent gets
// a rule with the order that most of its countries have, and only the other countries are named. A country that
// providers place on different continents is named unless all of these have its order. A state is named only if another
// region is nearest to it than to most of its country.
#include "planner/analysis/geodns/geo_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include "planner/base/catalogue/continents.hpp"
#include "planner/base/catalogue/provinces.hpp"

namespace planner::geodns {
namespace {

/// Turns an order of entrances (regions with load balancers) into a chain of those that have an address of one type.
class ChainMaker {
 public:
  ChainMaker(const model::Topology& topology, const Entrances& entrances, const std::vector<RegionAddresses>& regions,
             const RecordType& type) {
    for (const Entrance& entrance : entrances.regions) {
      const auto found = std::ranges::find(regions, topology.places[entrance.region].id, &RegionAddresses::id);
      position_.emplace_back();
      if (found != regions.end() && !((*found).*type.addresses).empty())
        position_.back() = static_cast<std::size_t>(found - regions.begin());
    }
  }

  Chain of(const std::vector<std::size_t>& entrances) const {
    Chain chain;
    for (const std::size_t entrance : entrances) add(chain, entrance);
    return chain;
  }

  Chain of(const Order& order) const {
    Chain chain;
    for (const Choice& choice : order.choices) add(chain, choice.entrance);
    return chain;
  }

 private:
  void add(Chain& chain, std::size_t entrance) const {
    if (const std::optional<std::size_t> region = position_[entrance]; region && chain.size() < kRegionsInRule)
      chain.push_back(*region);
  }

  std::vector<std::optional<std::size_t>> position_;
};

using CodesByChain = std::map<std::pair<ClientScope, Chain>, std::vector<std::string>>;

void add_states(const model::Cluster& cluster, const DecisionTable& table, const Row& row, const ChainMaker& chains,
                CodesByChain& codes) {
  if (row.order.also_nearest.empty() || !has_state_rules(row.country)) return;
  for (const catalogue::Province& state : catalogue::all_provinces()) {
    if (state.country != row.country) continue;
    const Chain chain = chains.of(order_in(cluster, table.entrances, row.country, std::span(&state.point, 1)));
    if (!chain.empty() && chain.front() != chains.of(row.order).front())
      codes[{ClientScope::state, chain}].push_back(fmt::format("NA-{}-{}", state.country, state.code));
  }
}

/// Returns the chain that most countries of the continent have, or `others` if a rule for the continent would not
/// reduce the number of codes.
Chain chain_of_continent(const DecisionTable& table, std::string_view continent, const ChainMaker& chains,
                         const Chain& others) {
  std::map<Chain, int> countries{{others, 1}};
  for (const Row& row : table.rows)
    if (catalogue::continents_of(row.country) == std::vector{continent}) ++countries[chains.of(row.order)];
  const auto most = std::ranges::max_element(countries, {}, [](const auto& each) { return each.second; });
  return most->second > countries.at(others) ? most->first : others;
}

}  // namespace

std::vector<GeoRule> geo_rules(const model::Cluster& cluster, const DecisionTable& table,
                               const std::vector<RegionAddresses>& regions, const RecordType& type) {
  const ChainMaker chains(cluster.topology, table.entrances, regions, type);
  const Chain others = chains.of(table.elsewhere);
  CodesByChain codes;
  std::map<std::string_view, Chain> of_continent;
  for (const std::string_view continent : catalogue::all_continents()) {
    const Chain& chain = of_continent[continent] = chain_of_continent(table, continent, chains, others);
    if (chain != others) codes[{ClientScope::continent, chain}].emplace_back(continent);
  }
  for (const Row& row : table.rows) {
    const Chain chain = chains.of(row.order);
    const std::vector<std::string_view> continents = catalogue::continents_of(row.country);
    add_states(cluster, table, row, chains, codes);
    if (std::ranges::any_of(continents, [&](std::string_view each) { return of_continent.at(each) != chain; }))
      codes[{ClientScope::country, chain}].push_back(fmt::format("{}-{}", continents.front(), row.country));
  }
  std::vector<GeoRule> rules;
  rules.reserve(table.networks.size() + codes.size() + 1);
  for (const NetworkRow& row : table.networks)
    rules.push_back({ClientScope::network, {row.name}, chains.of(row.order)});
  for (auto& [key, clients] : codes) rules.push_back({key.first, std::move(clients), key.second});
  rules.push_back({ClientScope::everyone, {}, others});
  return rules;
}

}  // namespace planner::geodns
