// Runs the stages in order: the model, the probability of a loss, the importance of places, one more zone.
#include "planner/analysis/chance/quorum_loss.hpp"

#include <algorithm>
#include <map>

#include "planner/analysis/chance/loss_probability.hpp"
#include "planner/analysis/chance/loss_with_links.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

constexpr std::size_t kWeightsAtMost = 100;
constexpr std::size_t kGiversAtMost = 16;
constexpr std::size_t kManyManagers = 200;

/// Has the domains of the topology, in their order.
LossModel model_of(const model::Cluster& cluster, const links::SiteMap& map,
                   std::span<const model::NodeIndex> managers) {
  const auto count = static_cast<int>(managers.size());
  LossModel model{count - quorum::majority_of(count) + 1, std::vector(managers.size(), cluster.node_p.value_or(0)), {}};
  std::vector<quorum::Domain> domains = quorum::domains_of(cluster.topology, managers);
  for (std::size_t i = 0; i < domains.size(); ++i) {
    const model::FailureDomain& domain = cluster.topology.domains[model::DomainIndex(i)];
    model.domains.push_back({std::move(domains[i].managers), domain.p.value_or(0), {}});
    if (!cluster.links.empty()) model.domains.back().parts = links::parts_down(map, cluster.topology, domain);
  }
  return model;
}

std::vector<Weight> weigh(const model::Topology& topology, const LossModel& model, const Importances& found,
                          std::span<const model::NodeIndex> managers) {
  std::vector<Weight> weights;
  for (std::size_t i = 0; i < found.domains.size(); ++i) {
    const model::FailureDomain& domain = topology.domains[model::DomainIndex(i)];
    if (!model.domains[i].managers.empty()) weights.push_back({domain.id, domain.level, found.domains[i]});
  }
  for (std::size_t i = 0; i < found.managers.size(); ++i)
    weights.push_back(
        {topology.nodes[managers[i]].id, std::string(model::name_of(model::Level::node)), found.managers[i]});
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

bool is_less(double a, double b) { return a < b * (1 - kNegligibleShare); }

/// `now` is the present probability. Differences that come from rounding are no reason to move a manager.
OneMoreZone one_more(const model::Cluster& cluster, const links::SiteMap& map, ManagerLosses& losses, double now) {
  const double p =
      either_fails(either_fails(cluster.node_p.value_or(0), worst_of(cluster.topology, model::Level::region)),
                   worst_of(cluster.topology, model::Level::zone));
  const int managers = static_cast<int>(map.routing.part_of_manager.size());
  OneMoreZone best{"", managers + 1, losses.with_new_manager(p, -1)};
  for (const int giver : givers_of(map)) {
    const double probability = losses.with_new_manager(p, giver);
    if (!is_less(probability, best.probability)) continue;
    const model::PlaceIndex zone = map.part_places[at(map.routing.part_of_manager[at(giver)])];
    best = {cluster.topology.places[zone].id, managers, probability};
  }
  if (!is_less(best.probability, now)) best.probability = std::max(best.probability, now);
  return best;
}

}  // namespace

std::optional<QuorumLoss> judge_loss(const model::Cluster& cluster, const links::SiteMap& map,
                                     std::span<const model::NodeIndex> managers) {
  const bool figures = cluster.node_p ||
                       std::ranges::any_of(cluster.topology.domains,
                                           [&](const model::FailureDomain& domain) { return domain.p.has_value(); }) ||
                       std::ranges::any_of(cluster.links, [](const model::Link& link) { return link.p.has_value(); });
  if (!figures) return std::nullopt;
  const LossModel model = model_of(cluster, map, managers);
  ManagerLosses losses(model);
  QuorumLoss loss;
  loss.total = losses.of_quorum();
  loss.if_independent = loss_if_independent(model).probability;
  if (const std::optional<Importances> importances = losses.importances())
    loss.importance = weigh(cluster.topology, model, *importances, managers);
  if (loss.total.complete) loss.one_more_zone = one_more(cluster, map, losses, loss.total.probability);
  if (cluster.links.empty()) return loss;
  if (links::has_tunnels(cluster)) {
    loss.no_links_reason = "tunnels have no way around a lost link";
    return loss;
  }
  const LossWithLinks linked = loss_with_links(model, map.routing);
  loss.with_links = linked.probability;
  loss.no_links_reason = linked.absent_since;
  return loss;
}

}  // namespace planner::chance
