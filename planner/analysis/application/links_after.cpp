// The leader marks a node down that it does not reach, and Swarm replaces its tasks. Any manager may lead.
#include "planner/analysis/application/links_after.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

std::shared_ptr<const Partition> seen_by_leaders(const Application& application, const HostLoss& loss,
                                                 Partition partition, bool cut) {
  const Part* swarm = find_part(application, PartKind::swarm);
  const links::Reachability& reached = partition.reached;
  const auto class_of = [&](HostIndex host) { return reached.class_of_place[application.hosts[host].place]; };
  const auto hosts_outside = [&](const std::vector<bool>& classes) {
    HostRuns outside;
    for (const HostIndex host : application.hosts.indices())
      if (class_of(host) < 0 || !classes[at(class_of(host))]) append(outside, host);
    return outside;
  };
  std::vector<int> managers(reached.reaches.size(), 0), leaders;
  if (swarm != nullptr && swarm->members.up > 0) {
    for (const HostIndex host : swarm->members.groups.front().fixed)
      if (!contains(loss.down, host) && class_of(host) >= 0) ++managers[at(class_of(host))];
    leaders = reached.leading_classes(managers, swarm->members.needs);
  }
  std::set<std::vector<bool>> views;
  for (const int leader : leaders) views.insert(reached.reaches[at(leader)]);
  for (const std::vector<bool>& view : views) partition.unreached.push_back(hosts_outside(view));
  if (cut) partition.apart = hosts_outside(reached.heard_through_managers(leaders, managers));
  return std::make_shared<const Partition>(std::move(partition));
}

HostLoss with_links(const Application& application, HostLoss loss) {
  if (!application.links) return loss;
  if (!application.links->already_partitioned && loss.places.empty() &&
      count_in(application.links->relays, loss.down) == 0)
    return loss;
  const auto [found, fresh] = application.links->known.try_emplace({loss.down, loss.places});
  if (std::optional<Partition> partition = fresh ? application.links->find(application, loss) : std::nullopt)
    found->second = seen_by_leaders(application, loss, std::move(*partition));
  loss.partition = found->second;
  return loss;
}

}  // namespace planner::application
