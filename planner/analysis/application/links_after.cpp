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
  const auto class_of = [&](HostIndex host) { return partition.class_of_place[application.hosts[host].place]; };
  std::map<int, int> managers;  // Counts the managers in each class.
  if (swarm != nullptr && swarm->members.up > 0)
    for (const HostIndex host : swarm->members.groups.front().fixed)
      if (!contains(loss.down, host) && class_of(host) >= 0) ++managers[class_of(host)];
  std::set<std::vector<bool>> views;
  for (const auto& [from, own] : managers) {
    int votes = 0;
    for (const auto& [to, count] : managers) votes += partition.reaches[at(from)][at(to)] ? count : 0;
    if (votes >= swarm->members.needs) views.insert(partition.reaches[at(from)]);
  }
  for (const std::vector<bool>& reached : views) {
    HostRuns& unreached = partition.unreached.emplace_back();
    for (const HostIndex host : application.hosts.indices())
      if (class_of(host) < 0 || !reached[at(class_of(host))]) append(unreached, host);
  }
  if (cut) partition.apart.emplace();
  for (const HostIndex host : application.hosts.indices()) {
    const auto serves = [&](const auto& manager) {
      return partition.reaches[at(manager.first)][at(class_of(host))] &&
             std::ranges::any_of(views, [&](const std::vector<bool>& view) { return view[at(manager.first)]; });
    };
    if (cut && (class_of(host) < 0 || std::ranges::none_of(managers, serves))) append(*partition.apart, host);
  }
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
