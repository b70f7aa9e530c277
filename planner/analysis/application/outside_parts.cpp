#include "planner/analysis/application/outside_parts.hpp"

#include <algorithm>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::application {

Part new_part(std::string id, PartKind kind) {
  Part part;
  part.id = std::move(id);
  part.kind = kind;
  return part;
}

Part unchecked(Part part, Coverage coverage, std::string why) {
  part.basis.coverage = coverage;
  part.required = coverage != Coverage::absent;
  part.basis.not_checked = std::move(why);
  return part;
}

void add_fixed(const Application& application, std::vector<HostIndex> hosts, Part& part) {
  part.members.total += static_cast<int>(hosts.size());
  std::erase_if(hosts, [&](HostIndex host) { return application.hosts[host].down; });
  if (hosts.empty()) return;
  std::ranges::sort(hosts);
  const int count = static_cast<int>(hosts.size());
  part.members.up += count;
  part.members.groups.push_back({{}, count, std::move(hosts), {}});
}

Part swarm_part(const model::Cluster& cluster, const Application& application) {
  Part part = new_part("swarm", PartKind::swarm);
  std::vector<HostIndex> hosts;
  for (const model::NodeIndex manager : model::managers_of(cluster.topology)) hosts.push_back(host_of(manager));
  if (hosts.empty() && cluster.live)
    return unchecked(std::move(part), Coverage::unknown, "the input does not show the managers");
  if (hosts.empty()) return unchecked(std::move(part), Coverage::idle, "it has no manager");
  add_fixed(application, std::move(hosts), part);
  part.members.needs = quorum::majority_of(part.members.total);
  return part;
}

Part hosts_part(const model::Topology& topology, const Application& application) {
  Part part = new_part("service hosts", PartKind::service);
  part.service.restart_blocker = RestartBlocker::no_swarm;
  part.stands_for_all = true;
  std::vector<HostIndex> hosts;
  for (const HostIndex index : application.hosts.indices())
    if (const MemberHost& host = application.hosts[index]; host.pool && host.machine &&
                                                           !topology.places[host.place].edge &&
                                                           topology.pools[*host.pool].role == model::Role::service)
      hosts.push_back(index);
  if (hosts.empty()) return unchecked(std::move(part), Coverage::unknown, "the layout may have no service host");
  add_fixed(application, std::move(hosts), part);
  return part;
}

Part unread_part(const std::string& stack) {
  Part part = new_part(stack.empty() ? "services" : "services of " + stack, PartKind::service);
  part.stack = stack;
  part.serves_stack = true;
  part.stands_for_all = true;
  return unchecked(std::move(part), Coverage::unknown, "their compose files have errors");
}

/// An edge only forwards requests to the load balancers of its home regions, so it is not an entry by itself.
Part entry_part(const model::Cluster& cluster, const BalancerReach& reach, Application& application) {
  const model::Topology& topology = cluster.topology;
  Part part = new_part("entry", PartKind::entry);
  std::vector<HostIndex> hosts;
  bool may_grow = false;
  for (const HostIndex index : application.hosts.indices()) {
    const MemberHost& host = application.hosts[index];
    if (!host.pool || topology.places[host.place].edge) continue;
    const model::Pool& pool = topology.pools[*host.pool];
    if (pool.role != model::Role::loadbalancer || pool.availability == model::Availability::drain) continue;
    if (!reach.counts(*host.pool, host.node)) {
      ++part.members.silent;
      continue;
    }
    may_grow = may_grow || !host.machine;
    if (host.machine) hosts.push_back(index);
  }
  for (const model::PlaceIndex place : topology.places.indices())
    if (!topology.places[place].endpoint.empty() && !topology.places[place].edge)
      hosts.push_back(add_host(place, false, application));
  if (hosts.empty() && may_grow)
    return unchecked(std::move(part), Coverage::unknown, "the autoscaled pools of load balancers may have no machine");
  if (hosts.empty())
    return unchecked(
        std::move(part), Coverage::absent,
        cluster.live ? "no node has the label role=loadbalancer" : "the spec has no load balancer and no endpoint");
  add_fixed(application, std::move(hosts), part);
  if (!cluster.dns && part.members.total > 1) part.basis.note = "your DNS skips dead load balancers";
  return part;
}

}  // namespace planner::application
