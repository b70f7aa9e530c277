// Question: which is the largest set of workers and load balancers that may be stopped together?
// Idea: nodes of one pool in the same declared domains are interchangeable, so only the number of stopped nodes in each
// group matters. One first set leaves the same number of nodes in every group, which suits goals on places. Others take
// as much as possible from one group after another. Every subset of a valid set is valid, so if any larger set is
// valid, one with a single node more is: the search tries all sets of that size. If none is valid, the best one is
// optimal.
//
// Example: zones a, b and c with four workers each, tasks that fit on one worker, and a goal to survive any one zone.
// Leaving one worker in each zone is valid, nine stopped. Of the sets of ten, those that leave one worker in two zones
// are valid. No set of eleven is: the zone of the last worker may fail.
//
// Cost: exponential in the number of groups, so the steps are limited. Source: own.
#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "planner/analysis/stops/stop_search.hpp"
#include "planner/base/text/index.hpp"

namespace planner::stops {
namespace {

/// Judging a set visits every node, so with more groups than this they are not tried one by one.
constexpr std::size_t kFewGroups = 200;
/// Nodes that a fill in strides passes over before it gives up.
constexpr int kMostObstacles = 10;

struct Search {
  const StopCandidates& candidates;
  const capacity::Stopped& stopped;
  bool goals;
  std::int64_t steps;
  std::vector<std::vector<model::NodeIndex>> groups = {};
  std::vector<int> taken = {}, best = {};
  std::vector<int> room_from = {};  // by group: its nodes and those of the following ones

  int size(std::size_t group) const { return static_cast<int>(groups[group].size()); }
  bool holds();
  void leave_equally_many();
  void fill(bool backwards);
  void fill_in_strides(bool backwards);
  void keep_best();
  bool find_larger(std::size_t group, int more);
};

int sum(const std::vector<int>& counts) { return std::accumulate(counts.begin(), counts.end(), 0); }

bool Search::holds() {
  --steps;
  capacity::Stopped now = stopped;
  for (std::size_t group = 0; group < groups.size(); ++group)
    for (int i = 0; i < taken[group]; ++i) now.nodes[groups[group][at(i)]] = true;
  return candidates.may_stop(now, goals);
}

void Search::keep_best() {
  if (best.empty() || sum(taken) > sum(best)) best = taken;
}

void Search::leave_equally_many() {
  int least = 0, most = 0;
  for (std::size_t group = 0; group < groups.size(); ++group) most = std::max(most, size(group));
  const auto leave = [&](int count) {
    for (std::size_t group = 0; group < groups.size(); ++group) taken[group] = std::max(0, size(group) - count);
  };
  while (least < most) {
    const int middle = least + (most - least) / 2;
    leave(middle);
    if (holds())
      most = middle;
    else
      least = middle + 1;
  }
  leave(most);
}

/// Takes as many more nodes as possible from one group after another.
void Search::fill(bool backwards) {
  if (groups.size() > kFewGroups) return fill_in_strides(backwards);
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const std::size_t group = backwards ? groups.size() - 1 - i : i;
    int least = taken[group], most = size(group);
    while (least < most) {
      const int middle = least + (most - least + 1) / 2;
      taken[group] = middle;
      if (holds())
        least = middle;
      else
        most = middle - 1;
    }
    taken[group] = least;
  }
  keep_best();
}

/// The same for a running Swarm, where each node may be a group. It leaves out the nodes with the last task of a service,
/// and takes the longest run of the others that holds, again and again.
void Search::fill_in_strides(bool backwards) {
  capacity::Stopped now = stopped;
  std::vector<model::NodeIndex> rest;
  IndexedVector<model::NodeIndex, std::size_t> group_of(stopped.nodes.size());
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const std::size_t group = backwards ? groups.size() - 1 - i : i;
    for (int member = 0; member < size(group); ++member) {
      const model::NodeIndex node = groups[group][at(member)];
      group_of[node] = group;
      if (member < taken[group])
        now.nodes[node] = true;
      else
        rest.push_back(node);
    }
  }
  rest = candidates.sparing_last_tasks(now, rest);
  std::size_t first = 0;
  for (int obstacles = 0; first < rest.size() && obstacles < kMostObstacles; ++obstacles) {
    const std::vector<int> before = taken;
    const auto take_until = [&](std::size_t end) {
      taken = before;
      for (std::size_t i = first; i < end; ++i) ++taken[group_of[rest[i]]];
    };
    std::size_t least = first, most = rest.size();
    for (std::size_t end = most; least < most; end = least + (most - least + 1) / 2) {
      take_until(end);
      if (holds())
        least = end;
      else
        most = end - 1;
    }
    take_until(least);
    first = least + 1;
  }
  keep_best();
}

/// Takes `more` nodes from this group and the following ones. Returns true if `taken` is then a valid set.
bool Search::find_larger(std::size_t group, int more) {
  if (more == 0) return true;
  if (room_from[group] < more) return false;
  for (int count = std::min(more, size(group)); count >= 0 && steps > 0; --count) {
    taken[group] = count;
    if ((count == 0 || holds()) && find_larger(group + 1, more - count)) return true;
  }
  taken[group] = 0;
  return false;
}

/// Groups nodes by pool, kind in the capacity model, declared domains, and the services that run on them.
std::vector<std::vector<model::NodeIndex>> group_nodes(const model::Topology& topology,
                                                       const StopCandidates& candidates,
                                                       const capacity::Stopped& stopped) {
  IndexedVector<model::NodeIndex, std::vector<int>> traits(topology.nodes.size());
  for (const capacity::NodeRange& run : candidates.check.reserves().model().runs) {
    if (topology.pools[run.pool].scaling) continue;
    for (const model::NodeIndex node : IndexRange(run.first, run.count)) traits[node].push_back(-1 - run.kind);
  }
  for (const model::DomainIndex domain : topology.domains.indices())
    if (!topology.domains[domain].place)
      for (const model::NodeIndex node : topology.domains[domain].nodes) traits[node].push_back(domain.value());
  std::map<std::tuple<model::PoolIndex, std::vector<int>, std::vector<int>>, std::vector<model::NodeIndex>> groups;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (!stopped.nodes[node] && candidates.matters(node) && model::role_of(topology, node) != model::Role::manager)
      groups[{topology.nodes[node].pool, traits[node], candidates.traits_of(node)}].push_back(node);
  std::vector<std::vector<model::NodeIndex>> result;
  for (auto& [key, nodes] : groups) result.push_back(std::move(nodes));
  return result;
}

}  // namespace

OthersStopped stop_others(const model::Cluster& cluster, const StopCandidates& candidates,
                          const capacity::Stopped& stopped, bool goals, std::int64_t steps) {
  const model::Topology& topology = cluster.topology;
  OthersStopped result;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (!stopped.nodes[node] && !candidates.matters(node) && model::role_of(topology, node) != model::Role::manager)
      result.nodes.push_back(node);
  const auto free = static_cast<int>(result.nodes.size());
  Search search{candidates, stopped, goals, steps, group_nodes(topology, candidates, stopped)};
  search.taken.assign(search.groups.size(), 0);
  search.best = search.taken;
  search.room_from.assign(search.groups.size() + 1, 0);
  for (std::size_t group = search.groups.size(); group-- > 0;)
    search.room_from[group] = search.room_from[group + 1] + search.size(group);
  const int all = search.room_from.front();
  if (search.holds()) {
    search.leave_equally_many();
    search.fill(false);
    for (const bool backwards : {false, true}) {
      search.taken.assign(search.groups.size(), 0);
      search.fill(backwards);
    }
    do {
      search.taken.assign(search.groups.size(), 0);
      if (!search.find_larger(0, sum(search.best) + 1)) break;
      search.best = search.taken;
    } while (search.steps > 0);
    result.at_most = free + (search.steps > 0 && !candidates.is_undecided() ? sum(search.best) : all);
  } else {
    result.at_most = free;
  }
  for (std::size_t group = 0; group < search.groups.size(); ++group)
    for (int i = 0; i < search.best[group]; ++i) result.nodes.push_back(search.groups[group][at(i)]);
  std::ranges::sort(result.nodes);
  return result;
}

}  // namespace planner::stops
