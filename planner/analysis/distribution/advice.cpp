#include "planner/analysis/distribution/advice.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "planner/base/text/index.hpp"

namespace planner::distribution {
namespace {

Arrangement arrangement_of(const BucketedLayout& bucketed, const model::Topology& topology, const Distribution& found) {
  Arrangement result{by_zone(bucketed, found.counts),
                     found.counts,
                     found.size,
                     fatal_domains(bucketed, topology, found.counts, found.size.needs),
                     found.score.changes,
                     found.score.bucket_changes,
                     found.missed_goals,
                     tolerances_of(bucketed, topology, found.counts, found.size.needs)};
  for (const Goal& kept : bucketed.problem.kept)
    if (const auto [level, losses] = kept.losses.front();
        std::ranges::find(result.tolerances, level, &Tolerance::level)->losses < losses)
      result.worse.push_back(topology.levels[at(level)]);
  return result;
}

Obstacle obstacle_at(const BucketedLayout& bucketed, const model::Topology& topology, model::DomainIndex fatal) {
  const Problem& problem = bucketed.problem;
  const model::FailureDomain& domain = topology.domains[fatal];
  std::set<int> sites;
  bool everything = true, covered = true;
  for (const Bucket& bucket : problem.buckets) {
    if (bucket.most == 0) continue;
    everything = everything && std::ranges::binary_search(bucket.domains, fatal.value());
    const auto site = std::ranges::find(bucket.domains, problem.level_of[at(fatal.value())],
                                        [&](int each) { return problem.level_of[at(each)]; });
    if (site == bucket.domains.end())
      covered = false;
    else
      sites.insert(*site);
  }
  Obstacle obstacle{Obstacle::Kind::conflict, domain.level, {domain.id}};
  if (everything) {
    obstacle.kind = Obstacle::Kind::everything;
  } else if (covered && sites.size() == 2) {
    obstacle.kind = Obstacle::Kind::two_sites;
    obstacle.ids = {topology.domains[model::DomainIndex(*sites.begin())].id,
                    topology.domains[model::DomainIndex(*sites.rbegin())].id};
  } else if (std::ranges::find(problem.partitions, fatal.value(), &Partition::domain) != problem.partitions.end()) {
    obstacle.kind = Obstacle::Kind::partition;
  }
  return obstacle;
}

/// Returns the obstacle at the outermost fatal domain that does not contain every node, or else at the innermost one
/// that does.
std::optional<Obstacle> obstacle_of(const BucketedLayout& bucketed, const model::Topology& topology,
                                    const Arrangement& best) {
  std::optional<Obstacle> obstacle;
  for (const model::DomainIndex fatal : best.fatal) {
    Obstacle here = obstacle_at(bucketed, topology, fatal);
    if (here.kind != Obstacle::Kind::everything) return here;
    if (!obstacle || topology.domains[fatal].place) obstacle = std::move(here);
  }
  return obstacle;
}

/// Sets Advice::with_new_site if one more site helps. The searches with and without the site both leave out the goals
/// on latency and downtime, which cannot be evaluated for a site that does not exist.
void try_new_site(Advice& advice, BucketedLayout bucketed, const model::Topology& topology,
                  std::optional<Distribution> without) {
  const bool other_goals = bucketed.problem.commit_goal_ms || bucketed.problem.missed;
  add_new_site(bucketed, topology);
  if (other_goals) without = best_distribution(bucketed.problem);
  std::optional<Distribution> with;
  for (const Size& size : std::vector<Size>(bucketed.problem.sizes)) {
    bucketed.problem.sizes = {size};
    bucketed.problem.buckets.back().most = size.members - size.needs;  // The new site must not be fatal itself.
    std::optional<Distribution> found = best_distribution(bucketed.problem, kSearchSteps / 4);
    advice.proved = advice.proved && (!found || found->proved);
    if (found && (!with || found->score < with->score)) with = std::move(found);
  }
  if (!with || with->counts.back() == 0) return;
  if (!without ||
      std::tie(with->score.missed, with->score.fatal) < std::tie(without->score.missed, without->score.fatal))
    advice.with_new_site = arrangement_of(bucketed, topology, *with);
}

}  // namespace

Advice advise(BucketedLayout bucketed, const model::Cluster& cluster, Size now) {
  const model::Topology& topology = cluster.topology;
  const bool all_pairs = record_current_tolerances(bucketed, cluster, now.needs);
  Advice advice;
  const Counts today = counts_today(bucketed);
  advice.now = {by_zone_today(bucketed), today, now, fatal_domains(bucketed, topology, today, now.needs)};
  advice.now.tolerances = tolerances_of(bucketed, topology, today, now.needs);
  const std::optional<Distribution> best = best_distribution(bucketed.problem);
  advice.best = best ? arrangement_of(bucketed, topology, *best) : advice.now;
  advice.proved = !best || (best->proved && (all_pairs || best->score.bucket_changes == 0));
  advice.obstacle = best ? obstacle_of(bucketed, topology, advice.best) : Obstacle{Obstacle::Kind::few_nodes, "", {}};
  if (!best || best->score.fatal > 0 || best->score.missed > 0) try_new_site(advice, bucketed, topology, best);
  return advice;
}

}  // namespace planner::distribution
