// Question: how many domains or nodes may be stopped at once?
// Idea: each domain of the level that is still up is a member of a search (stop_search.hpp). Single nodes are searched
// in two steps: managers first, then as many other nodes as the services allow.
#include "planner/analysis/stops/maintenance.hpp"

#include <algorithm>
#include <map>

#include "planner/analysis/failure/promise.hpp"
#include "planner/analysis/failure/swarm_sides.hpp"
#include "planner/analysis/stops/stop_search.hpp"
#include "planner/base/text/index.hpp"

namespace planner::stops {
namespace {

/// Groups managers by their zone or rack and their declared domains.
void add_nodes(StopSearch& plan) {
  std::map<std::pair<model::PlaceIndex, std::vector<int>>, std::size_t> known;
  const model::Topology& topology = plan.cluster.topology;
  for (std::size_t i = 0; i < plan.managers.size(); ++i) {
    if (!plan.before.up[i]) continue;
    std::vector<int> declared;
    for (std::size_t d = 0; d < plan.domains.size(); ++d)
      if (!topology.domains[model::DomainIndex(d)].place &&
          std::ranges::binary_search(plan.domains[d].managers, static_cast<int>(i)))
        declared.push_back(static_cast<int>(d));
    if (plan.candidates != nullptr) declared.push_back(-1 - static_cast<int>(i));  // constraints may tell them apart
    const auto [found, fresh] =
        known.emplace(std::pair(model::place_of(topology, plan.managers[i]), declared), plan.kinds.size());
    if (fresh) plan.kinds.emplace_back();
    plan.kinds[found->second].members.push_back(
        {topology.nodes[plan.managers[i]].id, {static_cast<int>(i)}, {}, {plan.managers[i]}});
  }
}

/// True if every node and every scaling pool of the domain is down. For a domain without nodes: if every zone is down.
bool all_down(const StopSearch& plan, const model::FailureDomain& domain, const failure::Failure& failure) {
  const model::Topology& topology = plan.cluster.topology;
  const std::vector<model::NodeIndex> nodes = model::nodes_of(topology, domain);
  std::vector<model::PoolIndex> pools = domain.pools;
  if (domain.place) {
    const model::Place& place = topology.places[*domain.place];
    for (const model::PoolIndex pool : model::pools_of(place))
      if (topology.pools[pool].scaling) pools.push_back(pool);
  }
  const std::vector<int> parts = links::parts_down(plan.map, topology, domain);
  if (nodes.empty() && pools.empty())
    return !parts.empty() && std::ranges::all_of(parts, [&](int part) { return plan.before.down_parts[at(part)]; });
  return std::ranges::all_of(nodes, [&](model::NodeIndex node) { return failure.down[node]; }) &&
         std::ranges::all_of(pools, [&](model::PoolIndex pool) { return failure.down_pools[pool]; });
}

/// Adds the nodes and pools of the domain that services or clients need.
void add_concerned(const StopCandidates& candidates, const model::Topology& topology,
                   const model::FailureDomain& domain, Stoppable& one) {
  for (const model::NodeIndex node : model::nodes_of(topology, domain))
    if (candidates.matters(node) && !candidates.before().nodes[node]) one.nodes.push_back(node);
  std::vector<model::PoolIndex> pools = domain.pools;
  if (domain.place)
    for (const model::PoolIndex pool : model::pools_of(topology.places[*domain.place])) pools.push_back(pool);
  for (const model::PoolIndex pool : pools)
    if (topology.pools[pool].scaling && candidates.matters(pool) && !candidates.before().pools[pool])
      one.pools.push_back(pool);
  for (const model::PlaceIndex place : domain.place ? std::vector{*domain.place} : domain.whole_places)
    if (candidates.matters(place)) one.places.push_back(place);
}

void add_domains(StopSearch& plan, const failure::Failure& failure, std::string_view level, int& count) {
  const model::Topology& topology = plan.cluster.topology;
  for (std::size_t i = 0; i < plan.domains.size(); ++i) {
    const model::FailureDomain& domain = topology.domains[model::DomainIndex(i)];
    if (domain.level != level || all_down(plan, domain, failure)) continue;
    Stoppable one{domain.id, plan.domains[i].managers, {}};
    if (!plan.cluster.links.empty()) one.parts = links::parts_down(plan.map, topology, domain);
    std::erase_if(one.managers, [&](int manager) { return !plan.before.up[at(manager)]; });
    std::erase_if(one.parts, [&](int part) { return plan.before.down_parts[at(part)]; });
    if (plan.candidates != nullptr) add_concerned(*plan.candidates, topology, domain, one);
    ++count;
    if (one.managers.empty() && one.parts.empty() && one.nodes.empty() && one.pools.empty() && one.places.empty())
      ++plan.free;
    else
      plan.kinds.push_back({{std::move(one)}});
  }
}

/// Ignores goals that are not met with `now`, and lists them in `missed`.
void count_goals(StopSearch& plan, const links::StateBefore& now, std::vector<std::string>& missed) {
  for (const model::SurvivalGoal& goal : plan.cluster.goals.survive) {
    if (plan.goal_holds(goal, now))
      plan.counted.push_back(&goal);
    else
      missed.push_back(failure::name_of(goal));
  }
  for (const model::SurvivalGoal& goal : plan.cluster.goals.application) {  // the managers are one of its parts
    if (plan.goal_holds(goal, now))
      plan.counted.push_back(&goal);
    else
      missed.push_back(failure::application_goal_name(goal) + " for the managers");
  }
}

/// Counts managers as stopped that may be in a stopped place.
StopSearch make_plan(const model::Cluster& cluster, failure::Failure failure, std::int64_t steps,
                     std::string_view level) {
  for (const model::NodeIndex manager : failure::managers_in_doubt(cluster, failure, level))
    failure.down[manager] = true;
  const std::vector<model::NodeIndex> managers = model::managers_of(cluster.topology);
  const links::SiteMap map = links::map_sites(cluster, managers);
  StopSearch plan{cluster, map,  managers, quorum::domains_of(cluster.topology, managers), links::all_up(map), {},
                  0,       true, steps};
  for (std::size_t i = 0; i < managers.size(); ++i) plan.before.up[i] = !failure.down[managers[i]];
  plan.before.down_parts = failure::parts_down(map, cluster.topology, failure);
  return plan;
}

LargestStop stop_domains(StopSearch plan, const failure::Failure& failure, std::string_view level, bool goals,
                         int& domains) {
  bool overlapping = false;
  for (const quorum::LevelDomains& each :
       quorum::by_level(plan.cluster.topology, plan.domains, static_cast<int>(plan.managers.size())))
    if (each.level == level) overlapping = !each.disjoint;
  domains = 0;
  add_domains(plan, failure, level, domains);
  return find_largest(std::move(plan), goals, overlapping);
}

/// Chooses the managers first, then as many other nodes as the services allow.
LargestStop stop_nodes(StopSearch plan, const failure::Failure& failure, bool goals) {
  const model::Topology& topology = plan.cluster.topology;
  const auto others = static_cast<int>(
      std::ranges::count(failure.down, false) -
      std::ranges::count_if(plan.managers, [&](model::NodeIndex manager) { return !failure.down[manager]; }));
  const StopCandidates* const candidates = plan.candidates;
  const bool shared = candidates != nullptr && std::ranges::any_of(plan.managers, [&](model::NodeIndex node) {
                        return candidates->matters(node);
                      });
  if (!shared) plan.candidates = nullptr;
  add_nodes(plan);
  if (candidates == nullptr) {
    plan.free = others;
    return find_largest(std::move(plan), goals, false);
  }
  if (!plan.quorum_holds(plan.before)) return {};
  const std::int64_t steps = plan.steps;
  LargestStop result = find_largest(plan, goals, false);
  capacity::Stopped stopped = candidates->before();
  for (const model::NodeIndex manager : plan.managers)
    if (std::ranges::binary_search(result.set, topology.nodes[manager].id)) stopped.nodes[manager] = true;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (failure.down[node]) stopped.nodes[node] = true;
  const OthersStopped more = stop_others(plan.cluster, *candidates, stopped, goals, steps);
  for (const model::NodeIndex node : more.nodes) result.others.push_back(topology.nodes[node].id);
  result.without_managers = static_cast<int>(more.nodes.size());
  result.largest += result.without_managers;
  result.at_most += shared ? others : more.at_most;
  return result;
}

/// Judging the services visits every node. The limit takes about half a second.
std::int64_t steps_with_services(const model::Topology& topology) {
  return std::clamp<std::int64_t>(
      1'000'000 / std::max<std::int64_t>(1, static_cast<std::int64_t>(topology.nodes.size())), 100, 2'000);
}

StopRisks stop_risks(const StopCheck& check) {
  StopRisks risks;
  for (const failure::ServiceMoves& service : check.moves()) {
    if (service.no_restarts) risks.not_replaced.push_back(service.name);
    if (service.has_data && service.may_be_misplaced()) risks.data_left.push_back(service.name);
  }
  return risks;
}

}  // namespace

Maintenance largest_stop(const model::Cluster& cluster, const failure::Failure& failure, std::string_view level,
                         std::int64_t steps, const StopCheck* check) {
  std::optional<StopCandidates> candidates;
  if (check != nullptr && (check->has_services() || !check->parts().groups().empty())) candidates.emplace(*check);
  StopSearch plan = make_plan(cluster, failure, steps, level);
  Maintenance result{std::string(level), 0, {}, {}, {}, {}};
  count_goals(plan, plan.before, result.missed);
  const auto stop = [&](bool goals, const StopCandidates* asked) {
    plan.candidates = asked;
    plan.steps = asked == nullptr ? steps : std::min(steps, steps_with_services(cluster.topology));
    return level == model::name_of(model::Level::node) ? stop_nodes(plan, failure, goals)
                                                       : stop_domains(plan, failure, level, goals, result.domains);
  };
  result.with_goals = stop(true, candidates ? &*candidates : nullptr);
  result.quorum_only = stop(false, nullptr);
  if (candidates) {
    const Reserves& reserves = check->reserves();
    result.with_services = stop(false, &*candidates);
    result.services = check->has_services();
    result.room = reserves.asks_room();
    result.risks = stop_risks(*check);
    result.reserves = reserves.model().reserves;
    result.unsized = reserves.model().unsized;
    result.missed.insert(result.missed.end(), reserves.missed().begin(), reserves.missed().end());
  }
  if (level == model::name_of(model::Level::node))
    result.domains = static_cast<int>(std::ranges::count(failure.down, false));
  return result;
}

StopJudged judge_stop(const model::Cluster& cluster, const failure::Failure& failure, Outlook outlook) {
  StopSearch plan = make_plan(cluster, failure, 0, model::name_of(model::Level::node));
  std::vector<std::string> missed;
  count_goals(plan, links::all_up(plan.map), missed);
  StopJudged judged;
  judged.quorum = plan.quorum_holds(plan.before);
  for (const model::SurvivalGoal* goal : plan.counted)
    if (!plan.goal_holds(*goal, plan.before)) {
      const bool of_application =
          std::ranges::any_of(cluster.goals.application, [&](const auto& each) { return &each == goal; });
      judged.goals.push_back(of_application ? failure::application_goal_name(*goal) : failure::name_of(*goal));
    }
  for (const std::string& goal : outlook.names_of(HarmKind::missed_goal))
    if (std::ranges::count(judged.goals, goal) == 0) judged.goals.push_back(goal);
  judged.lost_quorums = outlook.lost_quorums();
  judged.outlook = std::move(outlook);
  return judged;
}

std::string covering_goal(const model::Cluster& cluster, const failure::Failure& failure) {
  const model::Topology& topology = cluster.topology;
  const capacity::Stopped stopped = without_tasks(failure);
  std::vector<model::NodeIndex> nodes;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (stopped.nodes[node]) nodes.push_back(node);
  std::vector<model::PlaceIndex> places;
  for (const model::PoolIndex pool : topology.pools.indices())
    if (topology.pools[pool].scaling && stopped.pools[pool]) places.push_back(topology.pools[pool].place);
  for (const model::SurvivalGoal& goal : cluster.goals.survive)
    if (failure::promised(topology, goal, nodes, places)) return failure::name_of(goal);
  for (const model::SurvivalGoal& goal : cluster.goals.application)
    if (failure::promised(topology, goal, nodes, places)) return failure::application_goal_name(goal);
  for (const model::CapacityGoal& goal : cluster.goals.capacity)
    if (failure::promised(topology, {{{goal.level, goal.count}}, false, goal.where}, nodes, places))
      return "capacity." + goal.level;
  return "";
}

}  // namespace planner::stops
