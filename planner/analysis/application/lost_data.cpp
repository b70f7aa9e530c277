// The evaluator counts the members that survive a loss. How much data is gone with the lost members depends on where a
// service keeps its data, and on how many members of a quorum have a write before it is acknowledged.
#include "planner/analysis/application/lost_data.hpp"

#include <algorithm>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/base/catalogue/database_engines.hpp"

namespace planner::application {
namespace {

using model::Replication;
using stackfile::DataReach;

/// Returns true if the loss takes the whole zone or region in which some task of the part may have its volume.
bool takes_place_of_volume(const model::Topology& topology, const Application& application, const Part& part,
                           DataReach reach, const HostLoss& loss) {
  if (loss.places.empty()) return false;
  const model::Level level = reach == DataReach::zone ? model::Level::zone : model::Level::region;
  return std::ranges::any_of(most_on_hosts(application, part), [&](const std::pair<HostIndex, int>& holder) {
    const model::PlaceIndex place = application.hosts[holder.first].place;
    return model::lies_in(topology, model::ancestor(topology, place, level).value_or(place), loss.places);
  });
}

/// Returns how much data is gone if the loss takes `taken` tasks of the part, assuming that there is no other copy.
DataLost lost_of_volumes(const model::Topology& topology, const Application& application, const Part& part,
                         const HostLoss& loss, int taken) {
  const auto loses_server = [&](const Group& group) { return count_in(group.servers, loss.down) > 0; };
  if (std::ranges::any_of(part.members.groups, loses_server)) return DataLost::all;
  if (taken == 0) return DataLost::none;
  const DataReach reach = std::ranges::max_element(part.members.groups, {}, &Group::reach)->reach;
  if (reach == DataReach::all) return DataLost::none;
  if (reach == DataReach::unknown) return DataLost::unknown;
  if (reach != DataReach::node && !takes_place_of_volume(topology, application, part, reach, loss))
    return part.service.data.uncertainty.empty() ? DataLost::none : DataLost::unknown;
  return DataLost::all;
}

/// Redis and its like write their files some time after they have answered.
DataLost lost_of_service(const Part& part, const Outcome& outcome, DataLost of_volumes) {
  if (of_volumes != DataLost::none)
    return part.uncertainties.suspected && outcome.left > 0 ? DataLost::unknown : of_volumes;
  return part.importance == Importance::cache && outcome.left < part.members.up ? DataLost::recent : DataLost::none;
}

/// The replicas of Redis follow a primary that comes back empty. Those of a database stop instead, and keep their data.
bool keeps_a_replica(const Application& application, const Part& primary, const HostLoss& loss) {
  if (primary.importance == Importance::cache && may_start_empty(primary)) return false;
  return std::ranges::any_of(primary.dependencies.replicas, [&](std::size_t replica) {
    const Part& part = application.parts[replica];
    return !part.service.data.unmounted && outcome_of(application, part, loss).left > 0;
  });
}

/// Returns the lost data of a sharded quorum, which keeps each piece of the data on only some members.
DataLost lost_of_pieces(const model::DataQuorum& quorum, const Part& part, int left) {
  if (left < part.members.needs) return quorum.copies == 1 ? DataLost::all : DataLost::unknown;
  if (quorum.relies_on_assumption || quorum.replication == Replication::unknown) return DataLost::unknown;
  return quorum.replication == Replication::asynchronous ? DataLost::recent : DataLost::none;
}

/// Counts the surviving members that are not arbiters.
int holders_left(const Application& application, const model::DataQuorum& quorum, Part part, const HostLoss& loss) {
  const auto is_arbiter = [&](const std::string& name) { return std::ranges::count(quorum.arbiters, name) > 0; };
  const auto has_arbiter = [&](const Group& group) { return std::ranges::any_of(group.services, is_arbiter); };
  for (const Group& group : part.members.groups) part.members.up -= has_arbiter(group) ? group.count : 0;
  std::erase_if(part.members.groups, has_arbiter);
  return outcome_of(application, part, loss).left;
}

DataLost lost_of_quorum(const model::DataQuorum& quorum, const Part& part, int left) {
  const int taken = part.members.up - left;
  if (taken == 0) return DataLost::none;
  if (left == 0 || (part.uncertainties.if_lost && part.uncertainties.if_lost->cause == Cause::empty_primary))
    return DataLost::all;
  if (part.uncertainties.if_lost) return DataLost::unknown;
  if (quorum.copies > 0) return lost_of_pieces(quorum, part, left);
  switch (quorum.replication) {
    case Replication::asynchronous: return DataLost::recent;
    case Replication::majority: return taken <= part.members.total / 2 ? DataLost::none : DataLost::recent;
    case Replication::standbys: return taken <= quorum.synchronous_standbys ? DataLost::none : DataLost::recent;
    default: return DataLost::unknown;
  }
}

/// [database] and [storage] do not say whether their copies are synchronous, unless the engine votes.
DataLost lost_outside(const model::Cluster& cluster, const Part& part, const Outcome& outcome) {
  if (outcome.left == part.members.up) return outcome.promised() ? DataLost::none : DataLost::unknown;
  const bool database = part.kind == PartKind::database;
  const bool has_standby =
      database && part.members.failover == model::Failover::manual && cluster.database->regions.size() != 1;
  if (outcome.left == 0 && !has_standby) return DataLost::all;
  const bool votes = database && catalogue::find_database_engine(cluster.database->engine)->votes;
  return votes && outcome.promised() ? DataLost::none : DataLost::unknown;
}

/// Returns the losses of one machine that may be worst for the part, such as its storage server and its fullest host.
std::vector<HostLoss> worst_machines(const Application& application, const Part& part) {
  std::vector<HostLoss> losses;
  const auto add = [&](HostIndex host) { losses.push_back(loss_of(application, Losable{std::nullopt, host})); };
  for (const Group& group : part.members.groups)
    if (!group.servers.empty()) add(group.servers.front());
  std::vector<std::pair<HostIndex, int>> holders = most_on_hosts(application, part);
  std::erase_if(holders, [&](const auto& holder) { return !application.hosts[holder.first].machine; });
  if (!holders.empty()) add(std::ranges::max(holders, {}, &std::pair<HostIndex, int>::second).first);
  if (part.dependencies.replicas.empty()) return losses;
  // Only a machine that may have the first replica too can take all copies.
  for (const auto& [host, tasks] : most_on_hosts(application, application.parts[part.dependencies.replicas.front()]))
    if (application.hosts[host].machine) add(host);
  return losses;
}

}  // namespace

std::string_view name_of(DataLost lost) {
  constexpr std::string_view kNames[] = {"none", "recent", "unknown", "all"};
  return kNames[static_cast<std::size_t>(lost)];
}

bool has_data(const model::Cluster& cluster, const Part& part) {
  if (!part.checked() || part.is_member() || part.dependencies.primary || part.has_state_of_node()) return false;
  if (part.kind == PartKind::quorum) return cluster.quorums[*part.quorum].replication != Replication::no_data;
  if (part.kind == PartKind::database || part.kind == PartKind::storage || part.service.data.reach != DataReach::none)
    return true;
  return part.keeps_data_in_memory();
}

DataLost data_lost(const model::Cluster& cluster, const Application& application, const Part& part,
                   const HostLoss& loss) {
  const HostLoss gone{loss.down, loss.down, loss.places};  // A drain or a partition destroys nothing.
  const Outcome outcome = outcome_of(application, part, gone);
  if (part.kind == PartKind::database || part.kind == PartKind::storage) return lost_outside(cluster, part, outcome);

  const DataLost of_volumes =
      lost_of_volumes(cluster.topology, application, part, gone, part.members.up - outcome.left);
  if (of_volumes == DataLost::all && keeps_a_replica(application, part, gone)) return DataLost::recent;
  if (part.kind == PartKind::service) return lost_of_service(part, outcome, of_volumes);

  const model::DataQuorum& quorum = cluster.quorums[*part.quorum];
  const bool only_arbiters = !quorum.arbiters.empty() && holders_left(application, quorum, part, gone) == 0;
  const DataLost of_copies = lost_of_quorum(quorum, part, only_arbiters ? 0 : outcome.left);
  if (of_volumes != DataLost::none) return std::min(of_volumes, of_copies);
  // A member that takes over goes on without the writes that only the volume of a lost one has.
  const bool goes_on = of_copies != DataLost::all && outcome.state != State::stops;
  return goes_on && quorum.replication != Replication::majority ? of_copies : DataLost::none;
}

std::vector<DataLostByLevel> find_lost_data(const model::Cluster& cluster, const Application& application,
                                            const Verdict& verdict) {
  std::vector<DataLostByLevel> all;
  for (const Part& part : application.parts) {
    if (!has_data(cluster, part)) continue;
    const IndexedVector<model::DomainIndex, int> members = most_in_domains(application, part);
    const auto has_server = [](const Group& group) { return !group.servers.empty(); };
    const bool beyond_members = part.uncertainties.unsure || std::ranges::any_of(part.members.groups, has_server);
    DataLostByLevel& own = all.emplace_back(DataLostByLevel{&part, {}});
    for (const auto& [level, state] : verdict.states) {
      DataLost worst = DataLost::none;
      const auto add = [&](const HostLoss& loss) {
        worst = std::max(worst, data_lost(cluster, application, part, loss));
      };
      if (level == model::name_of(model::Level::node)) std::ranges::for_each(worst_machines(application, part), add);
      for (const model::DomainIndex domain : cluster.topology.domains.indices())
        if (worst != DataLost::all && (members[domain] > 0 || beyond_members) &&
            cluster.topology.domains[domain].level == level)
          add(loss_of(application, domain));
      own.levels.emplace_back(level, worst);
    }
  }
  return all;
}

}  // namespace planner::application
