// Finds the nodes, or else the smallest places, to which members of quorums and services are pinned.
#include "planner/output/diagram/residents.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/failure/failure.hpp"

namespace planner::diagram {
namespace {

using Hosts = std::vector<application::HostIndex>;

constexpr std::size_t kFewHosts = 9;  // A mark on more nodes than this tells the reader nothing.

struct ResidentFinder {
  const model::Topology& topology;
  const application::Application& application;
  std::vector<Resident> found = {};

  /// Returns true if no worker of the Swarm is outside the place, for example if only edges or a witness are. If the
  /// Swarm has no workers, all its nodes count.
  bool has_all_workers(model::PlaceIndex place) const {
    const auto is_worker = [](const model::Pool& pool) { return pool.role == model::Role::worker; };
    const bool workers = std::ranges::any_of(topology.pools, is_worker);
    return std::ranges::all_of(topology.pools, [&](const model::Pool& pool) {
      return !pool.in_swarm || (workers && !is_worker(pool)) || failure::place_inside(topology, pool.place, place);
    });
  }

  /// Returns the smallest place that contains the hosts, or nullopt if there is none or it contains all workers.
  std::optional<model::PlaceIndex> place_around(const Hosts& hosts) const {
    std::optional<model::PlaceIndex> around = application.hosts[hosts.front()].place;
    for (const application::HostIndex host : hosts)
      while (around && !failure::place_inside(topology, application.hosts[host].place, *around))
        around = topology.places[*around].parent;
    if (around && has_all_workers(*around)) return std::nullopt;
    return around;
  }

  void add_on(const application::Part& part, const Hosts& hosts, int each) {
    std::map<application::HostIndex, int> counts;
    for (const application::HostIndex host : hosts) counts[host] += each;
    for (const auto& [index, count] : counts)
      found.push_back({part.id, part.kind == application::PartKind::quorum, application.hosts[index].place,
                       application.hosts[index].node, count});
  }

  /// A task that Swarm has put on a node is pinned only if it cannot leave that node or place.
  bool is_pinned(const application::Part& part, const application::Group& group) const {
    if (part.kind == application::PartKind::quorum || part.service.restart_blocker == application::RestartBlocker::data)
      return true;
    const Hosts& allowed = group.restarts_on ? application.sets[*group.restarts_on] : group.fixed;
    return !allowed.empty() && topology.nodes.size() > 1 &&
           (allowed.size() == 1 || (allowed.size() <= kFewHosts && place_around(allowed)));
  }

  void add(const application::Part& part, const application::Group& group) {
    if (group.branches.empty()) {
      if (is_pinned(part, group)) add_on(part, group.fixed, 1);
      return;
    }
    const bool member = part.kind == application::PartKind::quorum;
    const bool has_data = member || part.service.restart_blocker == application::RestartBlocker::data;
    Hosts hosts;
    for (const application::Branch& branch : group.branches)
      hosts.insert(hosts.end(), application.sets[branch.hosts].begin(), application.sets[branch.hosts].end());
    if (hosts.empty()) return;
    if (hosts.size() == 1)
      add_on(part, hosts, group.count);
    else if (has_data && std::ssize(hosts) == group.count && group.branches.front().per_host == 1)
      add_on(part, hosts, 1);
    else if (const std::optional<model::PlaceIndex> around = place_around(hosts))
      found.push_back({part.id, member, *around, std::nullopt, group.count});
    else if (member && hosts.size() <= kFewHosts)
      add_on(part, hosts, 0);
  }
};

}  // namespace

std::vector<Resident> residents_of(const model::Topology& topology, const application::Application& application) {
  ResidentFinder finder{topology, application};
  // Maps each quorum to its part, which precedes the parts of the services.
  std::map<std::size_t, std::size_t> quorums;
  for (const application::Part& part : application.parts) {
    const bool votes = part.is_member() && application.parts[quorums.at(*part.quorum)].members.needs != 1;
    const bool service = part.kind == application::PartKind::service && !votes &&
                         part.service.restart_blocker != application::RestartBlocker::no_swarm;
    if (part.kind == application::PartKind::quorum) quorums.emplace(*part.quorum, &part - application.parts.data());
    if (!service && (part.kind != application::PartKind::quorum || part.members.needs == 1)) continue;
    for (const application::Group& group : part.members.groups) finder.add(part, group);
  }
  std::ranges::stable_sort(finder.found, {}, &Resident::place);
  return std::move(finder.found);
}

std::string resident_words(const Resident& resident) {
  if (resident.count == 0) return resident.name + " (maybe)";
  return resident.count == 1 ? resident.name : fmt::format("{} ×{}", resident.name, resident.count);
}

}  // namespace planner::diagram
