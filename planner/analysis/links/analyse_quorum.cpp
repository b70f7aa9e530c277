// Counts managers first. Then checks each domain, level and goal that passed the count again, with links.
//
// Question: does losing a domain partition the surviving managers?
// Model: routing.hpp. Idea: a domain that contains no complete site, and no zone at which a link ends, leaves the
// routing unchanged. A single site partitions the others only if it is an articulation point. Only the remaining
// domains need a check.
// Example: a, b, c around hub. a, or a zone of b, needs no check; hub is an articulation point and needs one.
// Cost: linear in links for all single sites together, and once more for each domain with several sites. Source:
// Hopcroft and Tarjan, Algorithm 447, 1973, for articulation points.
#include "planner/analysis/links/analyse_quorum.hpp"

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/links/parting_loss.hpp"
#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/base/graph/biconnected.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

/// About a third of a second. One step checks one link, site or manager.
constexpr std::int64_t kSidesAfterSteps = 200'000'000;

struct SidesAfter {
  std::vector<int> largest;  // by domain: managers on the largest side after its loss
  bool complete = true;      // false: a limit was reached; unchecked domains count as not partitioned
};

struct Shape {
  std::vector<int> parts_of_site;  // count
  std::vector<bool> articulation;  // by site
  std::vector<bool> ends_a_link;   // by part: some link ends at this zone
};

Shape shape_of(const Routing& routing) {
  Shape shape{std::vector<int>(at(routing.sites), 0), std::vector<bool>(at(routing.sites), false),
              std::vector<bool>(routing.site_of_part.size(), false)};
  for (const int site : routing.site_of_part) ++shape.parts_of_site[at(site)];
  for (const int site : graph::single_points(graph_of(routing).graph).articulation) shape.articulation[at(site)] = true;
  for (const RoutingLink& link : routing.links)
    for (const Join& join : link.joins)
      for (const int part : {join.from_part, join.to_part})
        if (part >= 0) shape.ends_a_link[at(part)] = true;
  return shape;
}

/// `parts` is sorted, so the parts of one site are adjacent.
bool may_part(const Shape& shape, const Routing& routing, const std::vector<int>& parts) {
  int whole_sites = 0;
  bool articulation = false;
  for (std::size_t i = 0; i < parts.size();) {
    const int site = routing.site_of_part[at(parts[i])];
    int lost = 0;
    for (; i < parts.size() && routing.site_of_part[at(parts[i])] == site; ++i, ++lost)
      if (shape.ends_a_link[at(parts[i])]) return true;
    if (lost < shape.parts_of_site[at(site)]) continue;
    ++whole_sites;
    articulation = articulation || shape.articulation[at(site)];
  }
  return whole_sites > 1 || articulation;
}

/// `domains`: from quorum::domains_of. Requires that all regions reach each other while everything is up, which layout
/// checks.
SidesAfter largest_sides(const model::Cluster& cluster, const SiteMap& map, std::span<const quorum::Domain> domains,
                         std::int64_t steps = kSidesAfterSteps) {
  const Routing& routing = map.routing;
  const auto managers = static_cast<int>(routing.part_of_manager.size());
  std::int64_t cost = routing.sites + static_cast<std::int64_t>(routing.part_of_manager.size());
  for (const RoutingLink& link : routing.links) cost += static_cast<std::int64_t>(link.joins.size());
  const Shape shape = shape_of(routing);
  Sides sides(routing);
  SidesAfter result;
  Outage loss(routing);
  std::vector<bool> up(routing.part_of_manager.size(), true);
  for (std::size_t i = 0; i < domains.size(); ++i) {
    result.largest.push_back(managers - domains[i].weight());
    const std::vector<int> parts = parts_down(map, cluster.topology, cluster.topology.domains[model::DomainIndex(i)]);
    if (!may_part(shape, routing, parts)) continue;
    steps -= cost;
    result.complete = result.complete && steps >= 0;
    if (steps < 0) continue;
    loss.lose_parts(parts);
    for (const int manager : domains[i].managers) up[at(manager)] = false;
    result.largest.back() = sides.heaviest(loss, up);
    loss.lose_parts(parts, -1);
    for (const int manager : domains[i].managers) up[at(manager)] = true;
  }
  return result;
}

/// Losses that leave enough managers, but on sides that cannot reach each other.
struct Parting {
  const model::Cluster& cluster;
  const SiteMap& map;
  std::span<const quorum::Domain> domains;
  int majority;

  void judge_domains(quorum::Quorum& quorum) const {
    const SidesAfter after = largest_sides(cluster, map, domains);
    for (std::size_t i = 0; i < quorum.domains.size(); ++i)
      quorum.domains[model::DomainIndex(i)].side = after.largest[i];
    quorum.parting_proved = after.complete;
  }
  /// already checked, unless the limit was reached
  bool one_parts(const quorum::Quorum& quorum, const quorum::LevelQuorum& level) const {
    return std::ranges::any_of(quorum.domains, [&](const quorum::DomainQuorum& entry) {
      return entry.parts(majority) && cluster.topology.domains[entry.domain].level == level.level;
    });
  }
  void judge_level(const quorum::Quorum& quorum, quorum::LevelQuorum& level) const {
    for (int lost = 1; lost <= level.survives; ++lost) {
      if (lost == 1 && quorum.parting_proved) {
        if (!one_parts(quorum, level)) continue;
        level.parted_from = 1;
        level.survives = 0;
        return;
      }
      const model::SurvivalGoal goal{{{level.level, lost}}, false, {}};
      const PartingSearch search = find_parting_loss(cluster, map, domains, goal, all_up(map));
      if (!search.loss && search.complete) continue;
      if (search.loss) level.parted_from = lost;
      level.survives_proved = search.loss.has_value();
      level.survives = lost - 1;
      return;
    }
  }
  void judge_goal(const model::SurvivalGoal& goal, quorum::GoalQuorum& result) const {
    if (!result.met) return;
    const PartingSearch search = find_parting_loss(cluster, map, domains, goal, all_up(map));
    result.proved = result.proved && search.complete;
    if (!search.loss) return;
    result = {false, search.loss->ids, search.loss->left, true, true};
  }
};

void part(const model::Cluster& cluster, std::span<const model::NodeIndex> managers,
          std::span<const quorum::Domain> domains, quorum::Quorum& quorum) {
  const SiteMap map = map_sites(cluster, managers);
  const Parting parting{cluster, map, domains, quorum.majority};
  parting.judge_domains(quorum);
  for (quorum::LevelQuorum& level : quorum.levels)
    if (level.level != model::name_of(model::Level::node)) parting.judge_level(quorum, level);
  for (std::size_t i = 0; i < quorum.goals.size(); ++i) parting.judge_goal(cluster.goals.survive[i], quorum.goals[i]);
}

}  // namespace

std::optional<quorum::Quorum> analyse_quorum(const model::Cluster& cluster, std::optional<int> within) {
  std::optional<quorum::Quorum> quorum = quorum::count_quorum(cluster, within);
  if (!quorum || cluster.links.empty()) return quorum;
  const std::vector<model::NodeIndex> managers = model::managers_of(cluster.topology);
  part(cluster, managers, quorum::domains_of(cluster.topology, managers), *quorum);
  return quorum;
}

}  // namespace planner::links
