#include "planner/analysis/distribution/trial_layout.hpp"

#include <algorithm>

#include "planner/analysis/chance/quorum_loss.hpp"
#include "planner/analysis/failure/limits.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/analysis/links/latency.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/text/index.hpp"

namespace planner::distribution {

TrialLayout::TrialLayout(const model::Cluster& cluster, const BucketedLayout& bucketed) : bucketed_(bucketed) {
  cluster_ = model::infrastructure_of(cluster);
  cluster_.goals = cluster.goals;
}

void TrialLayout::place_managers(const Counts& counts) {
  model::Topology& topology = cluster_.topology;
  topology.nodes = {};
  topology.pools = {};
  for (model::FailureDomain& domain : topology.domains) {
    domain.nodes.clear();
    domain.pools.clear();
  }
  std::vector<std::pair<model::PlaceIndex, std::size_t>> taken;
  for (std::size_t bucket = 0; bucket < counts.size(); ++bucket)
    if (counts[bucket] > 0) taken.emplace_back(bucketed_.places[bucket].place, bucket);
  std::ranges::sort(taken);
  auto next = taken.begin();
  for (const model::PlaceIndex index : topology.places.indices()) {
    model::Place& place = topology.places[index];
    place.first_node = topology.nodes.next();
    place.first_pool = topology.pools.next();
    place.node_count = place.pool_count = 0;
    for (; next != taken.end() && next->first == index; ++next) {
      model::Pool pool;
      pool.place = index;
      pool.role = model::Role::manager;
      pool.count = pool.node_count = counts[next->second];
      pool.first_node = topology.nodes.next();
      for (const model::NodeIndex node : model::nodes_of(pool)) {
        topology.nodes.push_back({std::to_string(node.value()), topology.pools.next(), "", ""});
        for (const int number : bucketed_.problem.buckets[next->second].domains)
          if (model::FailureDomain& domain = topology.domains[model::DomainIndex(number)]; !domain.place)
            domain.nodes.push_back(node);
      }
      for (std::optional<model::PlaceIndex> around = index; around; around = topology.places[*around].parent) {
        topology.places[*around].node_count += pool.count;
        ++topology.places[*around].pool_count;
      }
      topology.pools.push_back(std::move(pool));
    }
  }
}

std::vector<std::string> TrialLayout::missed_goals(const Counts& counts) {
  const model::Goals& goals = cluster_.goals;
  if (goals.survive.empty() && !goals.commit_latency && !goals.downtime) return {};
  place_managers(counts);
  const std::optional<quorum::Quorum> quorum = links::analyse_quorum(cluster_, 1);
  std::vector<std::string> missed;
  for (std::size_t i = 0; i < goals.survive.size(); ++i)
    if (!quorum || !quorum->goals[i].met) missed.push_back(failure::name_of(goals.survive[i]));
  if (!quorum) return missed;
  const std::vector<model::NodeIndex> managers = model::managers_of(cluster_.topology);
  const links::SiteMap map = links::map_sites(cluster_, managers);
  const failure::Limits limits = failure::judge_limits(
      goals, *quorum, goals.commit_latency ? links::judge_latency(cluster_, map, managers) : links::LatencyJudged(),
      goals.downtime ? chance::judge_loss(cluster_, map, managers) : std::nullopt);
  if (limits.commit_latency && !limits.commit_latency->met) missed.emplace_back("commit_latency");
  if (limits.downtime && !limits.downtime->met) missed.emplace_back("downtime");
  return missed;
}

}  // namespace planner::distribution
