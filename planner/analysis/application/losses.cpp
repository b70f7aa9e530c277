// Turns domains, machines and what-if questions into the hosts that they take.
#include <algorithm>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

std::string id_of(const Application& application, const model::Topology& topology, const Losable& one) {
  if (one.domain) return topology.domains[*one.domain].id;
  const MemberHost& host = application.hosts[one.host];
  return host.node ? topology.nodes[*host.node].id : "a machine in " + topology.places[host.place].id;
}

HostLoss loss_of(const Application& application, std::span<const Losable> together, HostLoss before) {
  if (together.size() == 1 && !together.front().domain && before.without_tasks.empty() && before.places.empty()) {
    const HostRuns one{{together.front().host, together.front().host + 1}};  // This case is the most frequent.
    return with_links(application, {one, one});
  }
  HostRuns runs;
  std::vector<HostIndex> machines;
  for (const Losable& one : together) {
    if (!one.domain) {
      machines.push_back(one.host);
      continue;
    }
    runs = united(runs, application.in_domain[*one.domain]);
    const std::vector<model::PlaceIndex>& places = application.places_of[*one.domain];
    before.places.insert(before.places.end(), places.begin(), places.end());
  }
  std::ranges::sort(machines);
  machines.erase(std::unique(machines.begin(), machines.end()), machines.end());
  HostRuns single;
  for (const HostIndex host : machines) append(single, host);
  runs = united(runs, single);
  std::ranges::sort(before.places);
  return with_links(application, {united(before.down, runs), united(before.without_tasks, runs), before.places});
}

HostLoss loss_of(const Application& application, const Losable& one) {
  return loss_of(application, std::span(&one, 1));
}

HostLoss loss_of(const Application& application, model::DomainIndex domain) {
  return loss_of(application, Losable{domain});
}

HostLoss loss_of(const Application& application, model::NodeIndex node) {
  return loss_of(application, Losable{std::nullopt, host_of(node)});
}

HostLoss loss_of(const Application& application, const model::Topology& topology,
                 const IndexedVector<model::NodeIndex, bool>& nodes, const IndexedVector<model::PoolIndex, bool>& pools,
                 std::span<const model::PlaceIndex> places) {
  const std::vector<model::PlaceIndex> whole(places.begin(), places.end());
  HostRuns runs;
  for (const HostIndex index : application.hosts.indices()) {
    const MemberHost& host = application.hosts[index];
    const bool lost = host.node   ? !nodes.empty() && nodes[*host.node]
                      : host.pool ? !pools.empty() && pools[*host.pool]
                                  : model::lies_in(topology, host.place, whole);
    if (lost) append(runs, index);
  }
  return {runs, runs, whole};
}

}  // namespace planner::application
