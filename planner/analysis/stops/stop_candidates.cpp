#include "planner/analysis/stops/stop_candidates.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/application/member_hosts.hpp"

namespace planner::stops {
namespace {

using application::Part;

/// Returns true if it makes no difference on which of its nodes the one task runs.
bool moves_freely(const Part& part) {
  return part.members.total == 1 && part.members.groups.size() == 1 && !part.uncertainties.if_restarted &&
         part.members.groups.front().restarts_on && !part.members.groups.front().free_capacity &&
         part.members.groups.front().attempts == 0;
}

}  // namespace

StopCandidates::StopCandidates(const StopCheck& stop_check)
    : check(stop_check), traits_(check.layout().cluster.topology.nodes.size()) {
  const model::Topology& topology = check.layout().cluster.topology;
  const application::Application& all = check.application();
  const auto may_be_anywhere = [&](const GuardedParts::Alike& group) {
    return all.parts[group.parts.front()].basis.coverage == application::Coverage::unknown;
  };
  const bool all_matter = std::ranges::any_of(check.parts().groups(), may_be_anywhere);
  matters_.nodes.assign(topology.nodes.size(), all_matter);
  matters_.pools.assign(topology.pools.size(), all_matter);
  for (const capacity::NodeRange& run : check.reserves().model().runs) {
    if (topology.pools[run.pool].scaling) matters_.pools[run.pool] = true;
    for (const model::NodeIndex node : IndexRange(run.first, topology.pools[run.pool].scaling ? 0 : run.count))
      matters_.nodes[node] = true;
  }

  int trait = 0;
  std::set<const std::vector<application::HostIndex>*> marked;
  for (const GuardedParts::Alike& group : check.parts().groups()) {
    const Part& part = all.parts[group.parts.front()];
    for (const std::vector<application::HostIndex>* hosts : application::hosts_of(all, part)) {
      if ((moves_freely(part) && hosts == &part.members.groups.front().fixed) || !marked.insert(hosts).second) continue;
      for (const application::HostIndex host : *hosts) mark(all.hosts[host], trait);
      ++trait;
    }
  }
  if (all.links && !check.parts().groups().empty())
    for (const application::HostIndex relay : all.links->relays) mark(all.hosts[relay], trait++);
}

void StopCandidates::mark(const application::MemberHost& host, int trait) {
  if (host.node) traits_[*host.node].push_back(trait);
  if (host.node) matters_.nodes[*host.node] = true;
  if (!host.node && host.pool) matters_.pools[*host.pool] = true;
}

bool StopCandidates::matters(model::PlaceIndex place) const {
  const application::Application& all = check.application();
  const auto is_inside = [&](const application::MemberHost& host) {
    return !host.pool && failure::place_inside(check.layout().cluster.topology, host.place, place);
  };
  const auto may_be_there = [](const Part& part) {
    return part.members.unseen > 0 || part.client_paths || (part.is_guarded() && !part.checked());
  };
  return !check.parts().groups().empty() &&
         (all.links || !all.maybe_in.empty() || std::ranges::any_of(all.hosts, is_inside) ||
          std::ranges::any_of(all.parts, may_be_there));
}

std::vector<model::NodeIndex> StopCandidates::sparing_last_tasks(const capacity::Stopped& stopped,
                                                                 const std::vector<model::NodeIndex>& nodes) const {
  const application::Application& all = check.application();
  std::vector<int> spare;
  IndexedVector<model::NodeIndex, std::vector<std::pair<std::size_t, int>>> members(stopped.nodes.size());
  for (const GuardedParts::Alike& group : check.parts().groups()) {
    const Part& part = all.parts[group.parts.front()];
    if (moves_freely(part) || !application::is_determined(all, part)) continue;
    spare.push_back(part.members.up - part.members.needs);
    for (const auto& [host, count] : application::most_on_hosts(all, part)) {
      const std::optional<model::NodeIndex> node = all.hosts[host].node;
      if (node) members[*node].emplace_back(spare.size() - 1, count);
      if (node && stopped.nodes[*node]) spare.back() -= count;
    }
  }
  std::vector<model::NodeIndex> chosen;
  for (const model::NodeIndex node : nodes) {
    if (std::ranges::any_of(members[node], [&](const auto& each) { return spare[each.first] < each.second; })) continue;
    for (const auto& [part, count] : members[node]) spare[part] -= count;
    chosen.push_back(node);
  }
  return chosen;
}

bool StopCandidates::may_stop(const capacity::Stopped& stopped, bool goals) const {
  failure::Failure failure = check.before();
  for (const model::NodeIndex node : stopped.nodes.indices())
    if (stopped.nodes[node] && !before().nodes[node]) failure.down[node] = true;
  for (const model::PoolIndex pool : stopped.pools.indices())
    if (stopped.pools[pool] && !before().pools[pool]) failure.down_pools[pool] = true;
  failure.places = stopped.places;
  std::ranges::sort(failure.places);
  return check.spares_application({.failure = &failure}, goals);
}

/// An edge needs no home while its own load balancer is stopped too.
bool StopCandidates::is_undecided() const {
  const auto& paths = application::find_part(check.application(), application::PartKind::entry)->client_paths;
  return check.reserves().is_undecided() || (paths && !paths->edges.empty());
}

}  // namespace planner::stops
