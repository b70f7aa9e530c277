// Runs the stages in order: the model, the probability of a loss, the importance of places, one more zone.
#include "planner/analysis/chance/quorum_loss.hpp"

#include <algorithm>
#include <map>

#include "planner/analysis/chance/fallible_sets.hpp"
#include "planner/analysis/chance/importance.hpp"
#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/chance/loss_with_links.hpp"
#include "planner/analysis/chance/state_table.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

constexpr std::size_t kWeightsAtMost = 100;
constexpr std::size_t kGiversAtMost = 16;
constexpr std::size_t kManyManagers = 200;

struct Modelled {
  LossModel model;
  std::vector<std::size_t> domain_of;  // by domain of the model: its index in the topology
  std::vector<std::size_t> others;     // domains with managers that do not fail
  std::optional<StateTable> table;     // if many domains cross
};

Modelled model_of(const model::Cluster& cluster, const links::SiteMap& map, std::span<const quorum::Domain> domains,
                  std::size_t managers) {
  Modelled result;
  result.model.fatal = static_cast<int>(managers) - quorum::majority_of(static_cast<int>(managers)) + 1;
  result.model.manager_p.assign(managers, cluster.node_p.value_or(0));
  for (std::size_t i = 0; i < domains.size(); ++i) {
    const model::FailureDomain& domain = cluster.topology.domains[model::DomainIndex(i)];
    if (domain.p.value_or(0) > 0) {
      result.model.domains.push_back(
          {domains[i].managers, *domain.p,
           cluster.links.empty() ? std::vector<int>{} : links::parts_down(map, cluster.topology, domain)});
      result.domain_of.push_back(i);
    } else if (!domains[i].managers.empty()) {
      result.others.push_back(i);
    }
  }
  result.table = tabulate_crossing(result.model);
  return result;
}

std::vector<Weight> weigh(const model::Cluster& cluster, const Modelled& modelled,
                          std::span<const quorum::Domain> domains, std::span<const model::NodeIndex> managers) {
  const model::Topology& topology = cluster.topology;
  std::vector<std::vector<int>> sets;
  for (const std::size_t other : modelled.others) sets.push_back(domains[other].managers);
  const Importances found =
      modelled.table ? importance_in(*modelled.table, modelled.model, sets) : birnbaum_importance(modelled.model, sets);
  std::vector<Weight> weights;
  const auto add = [&](std::size_t index, const Importance& importance) {
    const model::FailureDomain& domain = topology.domains[model::DomainIndex(index)];
    if (!domains[index].managers.empty()) weights.push_back({domain.id, domain.level, importance.birnbaum});
  };
  for (std::size_t i = 0; i < found.domains.size(); ++i) add(modelled.domain_of[i], found.domains[i]);
  for (std::size_t i = 0; i < found.sets.size(); ++i) add(modelled.others[i], found.sets[i]);
  for (std::size_t i = 0; i < found.managers.size(); ++i)
    weights.push_back(
        {topology.nodes[managers[i]].id, std::string(model::name_of(model::Level::node)), found.managers[i].birnbaum});
  std::ranges::sort(weights, [](const Weight& a, const Weight& b) {
    return a.birnbaum != b.birnbaum ? a.birnbaum > b.birnbaum : a.id < b.id;
  });
  if (weights.size() > kWeightsAtMost) weights.resize(kWeightsAtMost);
  return weights;
}

/// Returns the worst unavailability of a level, or 0 if the spec gives none.
double worst_of(const model::Topology& topology, model::Level level) {
  double worst = 0;
  for (const model::FailureDomain& domain : topology.domains)
    if (domain.level == model::name_of(level)) worst = std::max(worst, domain.p.value_or(0));
  return worst;
}

/// Returns one manager from each zone that could give one up, fullest zones first.
std::vector<int> givers_of(const links::SiteMap& map) {
  std::map<int, std::pair<int, int>> zones;  // part → number of managers, one of them
  for (std::size_t i = 0; i < map.routing.part_of_manager.size(); ++i) {
    auto& [count, last] = zones[map.routing.part_of_manager[i]];
    ++count;
    last = static_cast<int>(i);
  }
  std::vector<std::pair<int, int>> ranked;
  for (const auto& [part, zone] : zones) ranked.emplace_back(-zone.first, zone.second);
  std::ranges::sort(ranked);
  const std::size_t worth_trying = map.routing.part_of_manager.size() > kManyManagers ? 1 : kGiversAtMost;
  if (ranked.size() > worth_trying) ranked.resize(worth_trying);
  std::vector<int> givers;
  for (const auto& [rank, manager] : ranked) givers.push_back(manager);
  return givers;
}

/// The chance of a loss with one more zone, to which `giver` moves; −1: its manager is new.
double loss_with_zone(const Modelled& modelled, double manager_p, std::span<const double> own, int giver) {
  const int managers = static_cast<int>(modelled.model.manager_p.size()) + (giver < 0 ? 1 : 0);
  if (modelled.table)
    return loss_in(*modelled.table, managers - quorum::majority_of(managers) + 1, giver,
                   either_fails(either_fails(manager_p, own[0]), own[1]));
  const LossModel more = with_manager(modelled.model, manager_p, own);
  return loss_probability(giver < 0 ? more : without_manager(more, giver)).probability;
}

OneMoreZone one_more(const model::Cluster& cluster, const links::SiteMap& map, const Modelled& modelled) {
  const double own[] = {worst_of(cluster.topology, model::Level::region),
                        worst_of(cluster.topology, model::Level::zone)};
  const double manager_p = cluster.node_p.value_or(0);
  const int managers = static_cast<int>(modelled.model.manager_p.size());
  OneMoreZone best{"", managers + 1, loss_with_zone(modelled, manager_p, own, -1)};
  for (const int giver : givers_of(map)) {
    const double p = loss_with_zone(modelled, manager_p, own, giver);
    if (p >= best.probability) continue;
    const model::PlaceIndex zone = map.part_places[at(map.routing.part_of_manager[at(giver)])];
    best = {cluster.topology.places[zone].id, managers, p};
  }
  return best;
}

}  // namespace

std::optional<QuorumLoss> judge_loss(const model::Cluster& cluster, const links::SiteMap& map,
                                     std::span<const model::NodeIndex> managers) {
  const std::vector<quorum::Domain> domains = quorum::domains_of(cluster.topology, managers);
  const Modelled modelled = model_of(cluster, map, domains, managers.size());
  const bool figures = cluster.node_p ||
                       std::ranges::any_of(cluster.topology.domains,
                                           [&](const model::FailureDomain& domain) { return domain.p.has_value(); }) ||
                       std::ranges::any_of(cluster.links, [](const model::Link& link) { return link.p.has_value(); });
  if (!figures) return std::nullopt;
  QuorumLoss loss;
  loss.total = modelled.table ? LossProbability{loss_in(*modelled.table, modelled.model.fatal), 0, true}
                              : loss_probability(modelled.model);
  loss.if_independent = loss_if_independent(modelled.model).probability;
  loss.importance = weigh(cluster, modelled, domains, managers);
  loss.one_more_zone = one_more(cluster, map, modelled);
  if (cluster.links.empty()) return loss;
  if (links::has_tunnels(cluster)) {
    loss.no_links_reason = "tunnels have no way around a lost link";
    return loss;
  }
  const LossWithLinks linked = loss_with_links(modelled.model, map.routing);
  loss.with_links = linked.probability;
  loss.no_links_reason = linked.absent_since;
  return loss;
}

}  // namespace planner::chance
