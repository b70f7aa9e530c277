#pragma once
// The parts that must survive for the application to work, and where their members may be. part_outcome.hpp says what a
// loss does to a part, and verdict.hpp what all single losses do.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/restart_waits.hpp"
#include "planner/base/model/data_plane.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::application {

/// Where a member can run: a node, or a server outside the Swarm. The first hosts are the nodes of the topology, with
/// the same numbers. Then follow the machines of autoscaled pools, and what is known only by its place.
using HostIndex = Index<struct MemberHost>;

struct MemberHost {
  std::optional<model::NodeIndex> node;  // nullopt: it has no name, and fails with its pool or its place
  std::optional<model::PoolIndex> pool;  // nullopt: outside the layout; it fails when all of `place` does
  model::PlaceIndex place{};
  bool machine = true;  // false for a managed service, and for a pool that may be empty: these run no task
  bool down = false;    // now, in a running Swarm
};

/// Consecutive hosts, from `first` to before `end`.
struct HostRun {
  HostIndex first{}, end{};

  friend auto operator<=>(const HostRun&, const HostRun&) = default;
};

/// Sorted, and without overlaps.
using HostRuns = std::vector<HostRun>;

/// An index into Application::sets.
using SetIndex = Index<struct HostSet>;

/// Hosts that hold between `least` and `most` members of a group, and at most `per_host` each.
struct Branch {
  SetIndex hosts{};
  int per_host = 1;
  int least = 0;
  int most = 0;
};

/// Where the tasks of other services may have taken the room that a task needs. They can fill at most `full` of the
/// hosts in `open`, and none of those in `safe`.
struct Room {
  SetIndex open{}, safe{};
  int full = 0;
  bool at_deploy = false;  // a task may find no room even before a loss
};

/// Members that are placed together, such as the tasks of one service. Either `fixed` or `branches` is empty.
///
/// A loss takes the `fixed` members on its hosts. Of the others it takes at worst
///   sum of min(least, L) + min(count - sum of least, sum of (min(most, L) - min(least, L)))
/// where the sums are over the branches, and L is `per_host` times the lost hosts of a branch.
struct Group {
  std::vector<std::string> services;  // names as in Cluster::services; empty: these members are not tasks
  int count = 0;                      // members that are up
  std::vector<HostIndex> fixed;       // sorted; a host is repeated for each member on it
  std::vector<Branch> branches;       // disjoint; Swarm chooses among them
  /// Lost members work again on one of these hosts if one is left and the managers keep their quorum. Nullopt: never.
  std::optional<SetIndex> restarts_on = {};
  std::optional<Room> room = {};                    // nullopt: every host always has room
  int attempts = 0;                                 // restarts that its policy still allows; 0: any number
  RestartWaits waits = {};                          // what its settings add to a restart
  bool holds_volume = false;                        // a task on a dead node keeps a cluster volume from its replacement
  std::vector<HostIndex> servers = {};              // of its network storage: all members stop with one of these
  stackfile::Reach reach = stackfile::Reach::node;  // of the data of its members; `node` also if it is in memory
};

enum class Kind { swarm, entry, quorum, service, database, storage };

/// As in the JSON report: "quorum".
std::string_view name_of(Kind kind);

/// Why the lost tasks of a service do not work again on another node.
enum class RestartBlocker {
  none,        // they do
  data,        // PartService::data stays on the node
  global,      // a global service has one task on each node
  no_restart,  // its restart condition is none
  used_up,     // its running tasks have used up max_attempts
  no_swarm,    // in a decentralized plan nothing moves
  sealed,      // a new task serves only after somebody has unsealed it
  label,       // the input does not show whether another node has the label that it asks for
};

/// Whether a part is checked, or why nothing is known about it.
enum class Coverage {
  checked,
  absent,   // the input does not describe it, or not in terms of its own places; the verdict leaves it out
  idle,     // none of its members runs, or can run
  unknown,  // it may be anywhere
};

/// Why a part stops, or why its state is not known.
enum class Cause {
  none,
  already,    // it does not work before the loss
  too_few,    // fewer members are left than it needs; of a service: PartService::restart_blocker says why none replaces
              // them
  partition,  // enough members are up, but too few reach each other or the managers
  pinned,     // no node is left that may run the service
  data,       // its data is on the lost nodes
  server,     // the server of its network storage is lost
  no_managers,  // Swarm would restart it elsewhere, but the managers have lost their quorum
  room,         // the nodes that are left may be full
  attempts,     // its restart attempts may be used up on nodes that Swarm has not yet found dead
  volume,       // its task on a dead node keeps the cluster volume
  // Only of State::unknown.
  not_checked,    // PartBasis::not_checked says why
  place,          // it depends on something whose place is not known
  cluster,        // it may be a cluster of an unknown system
  storage,        // it is not known which nodes reach its data
  placement,      // the input does not show its constraints or mounts
  addresses,      // an overlay network may have no address for a new task
  limit,          // there are too many losses to try them all
  settings,       // its settings or labels may keep it from working as its system should
  empty_primary,  // its primary may come back empty, and its replicas would copy that
};

/// Which of two parts that the same loss stops matters more, the first one first.
enum class Importance { database, store, files, other, cache };

struct Doubt {
  Cause cause = Cause::none;
  std::string why;  // a clause
};

/// What the judgement of a part rests on.
struct PartBasis {
  Coverage coverage = Coverage::checked;     // any other part has no groups and no fatal domains
  std::string not_checked;                   // why, as a clause: "the spec has no load balancer"
  bool assumed = false;                      // a quorum that is recognised or suspected, not declared
  std::string note;                          // what the verdict takes for granted, a clause; may be empty
  std::vector<model::Condition> conditions;  // what a promise depends on, and the input cannot show
  std::optional<model::Hazard> hazard;       // the finding that decides its state, if one does
};

/// The tasks, managers or servers of a part: how many there are, how many it needs, and where they may be.
struct PartMembers {
  int total = 0;  // including those that are down or have no node; 0 with `needs` 0: no loss in the layout reaches it
  int up = 0;     // now; below `needs` it is stopped already, and every loss is fatal
  int needs = 1;
  int needs_at_best = 0;  // so many may be enough if the right ones are left; 0: `needs`
  std::string needs_all;  // of a quorum, as in model::DataQuorum
  /// Members of a quorum that its settings name and the input lacks. They count in `up`, but nobody knows where they
  /// are. If the quorum needs one of them after a loss, its state is not known.
  int unseen = 0;
  std::vector<Group> groups;
  model::Failover failover = model::Failover::unknown;  // of the database
};

/// Each of the first four makes a loss that does not stop the part State::unknown.
struct PartDoubts {
  std::optional<SetIndex> unsure;     // if the loss takes one of these hosts
  std::optional<Doubt> if_lost;       // if it takes a member
  std::optional<Doubt> if_restarted;  // if the part needs a member that Swarm restarts
  std::optional<Doubt> always;
  std::optional<std::size_t> suspected;  // index in Cluster::quorums of the cluster that it may be
};

/// What becomes of the tasks of a service, and of their data, after the loss of their node.
struct PartService {
  RestartBlocker restart_blocker = RestartBlocker::none;
  stackfile::KeptData data;
  bool store = false;           // a database, a cache or a queue
  bool leaves_data = false;     // Swarm may start a task on a node that lacks its data
  bool restarts_empty = false;  // after the loss of its node, a new task runs without the data
  bool held = false;            // its constraints leave it one node, or only nodes that the input does not show
  bool separate_data = false;   // it has several tasks, and each has data that the others lack
};

/// Indices in Application::parts, sorted. They name a quorum in place of its members, and also a member that is the
/// only one named.
struct PartDependencies {
  std::vector<std::size_t> uses;       // it cannot work without these, unless they are optional
  std::vector<std::size_t> routes;     // of a proxy: it passes requests to these, and works without them
  std::vector<std::size_t> includes;   // of the entry: the proxies, or else the services that publish ports
  std::vector<std::size_t> supplies;   // of a registry: the services whose images come from it
  std::vector<std::size_t> replicas;   // of a primary: the services that copy it, and that nothing promotes
  std::optional<std::size_t> primary;  // of such a replica
};

/// The loss of any one of these stops the part until it is back. Both lists are sorted.
struct FatalLosses {
  std::vector<model::DomainIndex> domains;
  std::vector<model::NodeIndex> nodes;
};

struct Part {
  std::string id;  // "swarm", "entry", "database", "storage", or the name of the quorum or the service
  Kind kind = Kind::service;
  /// Index in Cluster::quorums: of a quorum, and of a service that is a member of one.
  std::optional<std::size_t> quorum;
  bool stands_for_all = false;  // for all services: it is their hosts, or they could not be read

  /// False if it is optional, if no loss reaches it, if the input does not describe it, or if another part stands for
  /// it: a quorum for its members, unless a client names only one, and the hosts of a decentralized plan for their
  /// services.
  bool required = true;
  model::Optional optional = model::Optional::no;  // why the application works without it; also of members
  Importance importance = Importance::other;

  PartBasis basis;
  PartMembers members;
  PartDoubts doubts;
  PartService service;
  PartDependencies dependencies;
  FatalLosses fatal;

  /// A finding says that it does not start, or is not reached.
  bool hindered() const { return basis.hazard && basis.hazard->harm != model::Harm::comeback && !doubts.always; }
  bool checked() const { return basis.coverage == Coverage::checked; }
  /// A service whose tasks are members of a quorum. The quorum decides whether the application works, not this part.
  bool is_member() const { return kind == Kind::service && quorum.has_value(); }
  /// Planned stops spare it: it is required, or nobody has said that it may stop.
  bool is_guarded() const {
    return required || (!is_member() && (optional == model::Optional::tool ||
                                         (kind == Kind::quorum && optional != model::Optional::no)));
  }
  /// A cache or a queue without a volume, of which nobody has said that it may start empty.
  bool keeps_data_in_memory() const {
    return kind == Kind::service && (service.store || importance == Importance::store) &&
           service.data.reach == stackfile::Reach::none && service.data.what.empty();
  }
  /// The service hosts of a decentralized plan.
  bool is_hosts() const { return stands_for_all && service.restart_blocker == RestartBlocker::no_swarm; }
  /// The loss of any member interrupts it, for a time that is not known: after one failover each may be the primary.
  bool fails_over() const { return members.failover == model::Failover::automatic; }
  /// Its members need each other. Otherwise any one of them that the managers reach is enough.
  bool votes() const { return kind == Kind::swarm || (kind == Kind::quorum && members.needs > 1); }
};

struct Links;  // links_after.hpp

struct Application {
  /// In the order of Kind. The Swarm is missing in a decentralized plan; the entry, the database
  /// and the storage are always there, checked or not. Jobs and stand-ins are left out, and so are services with 0
  /// replicas that the application does not need.
  std::vector<Part> parts;

  IndexedVector<HostIndex, MemberHost> hosts;
  IndexedVector<SetIndex, std::vector<HostIndex>>
      sets;  // each sorted and without hosts that are down; parts share them
  IndexedVector<model::DomainIndex, HostRuns> in_domain;
  IndexedVector<model::DomainIndex, std::vector<model::PlaceIndex>> places_of;  // those that it takes as a whole
  IndexedVector<HostIndex, std::vector<model::DomainIndex>> domains_of;
  /// By place: the nodes of a running Swarm that may be in it, because no label says where they are.
  IndexedVector<model::PlaceIndex, std::shared_ptr<const HostRuns>> maybe_in;
  std::shared_ptr<Links> links;  // null: every place reaches every other

  bool assumes_quorum = false;  // tasks restart even if the managers lose their quorum; for who counts that loss apart

  double restart_s = 0;              // at most, from a loss until its tasks start elsewhere, without Group::waits
  double restart_new_leader_s = 0;   // the same if the loss takes the leader
  std::optional<double> failover_s;  // at most, until DNS sends no client to a lost load balancer; nullopt: no [dns]
};

}  // namespace planner::application
