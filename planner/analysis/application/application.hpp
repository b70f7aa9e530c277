#pragma once
// Defines the model on which swarmplan works out whether an application survives a loss, that is, a failure of nodes or
// of failure domains such as zones. The application consists of parts: the managers, the entry (load balancers and
// proxies), each service, each data quorum (a replicated store such as etcd), and the external database and storage. A
// part works while enough of its members (tasks, managers or servers) are up. The verdict is the summary of what each
// single loss does to the parts.
//
// The model is built from a Cluster, which is the parsed input: a running Swarm, stack files, or a spec (the user's
// TOML plan). Its topology lists the nodes, the failure domains and the places (regions, zones and racks). A
// decentralized plan is a spec in which each host runs its own copy of the stack, without a Swarm.
//
// The state of a part (enum State) says what a loss does to it: works, recovers, unknown, may_stop or stops.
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

/// The index refers to Application::hosts. The first hosts are the nodes of the topology, with the same numbers. The
/// machines of autoscaled pools follow, and then the hosts of which only the place is known.
using HostIndex = Index<struct MemberHost>;

/// A host can run members. It is a node, or a server outside the Swarm.
struct MemberHost {
  std::optional<model::NodeIndex> node;  // A host without a node has no name, and fails with its pool or its place.
  /// A pool is a set of identical nodes. A host without a pool is external, and fails when all of `place` fails.
  std::optional<model::PoolIndex> pool;
  /// The host is in this region, zone or rack.
  model::PlaceIndex place{};
  /// The flag is false for a managed service and for a pool that may be empty. Neither runs a task.
  bool machine = true;
  bool down = false;  // The host is currently down in a running Swarm.
};

/// A run covers the consecutive hosts in [first, end).
struct HostRun {
  HostIndex first{}, end{};

  friend auto operator<=>(const HostRun&, const HostRun&) = default;
};

/// The runs are sorted and do not overlap.
using HostRuns = std::vector<HostRun>;

/// The index refers to Application::sets.
using SetIndex = Index<struct HostSet>;

/// A branch bounds how many tasks of a service Swarm places on one set of hosts: between `least` and `most` in all, and
/// at most `per_host` on each host. For example, 4 replicas spread over 3 zones give a branch for each zone, with 1 to
/// 2 tasks.
struct Branch {
  SetIndex hosts{};
  int per_host = 1;
  int least = 0;
  int most = 0;
};

/// Describes where a task finds free capacity, given that other services reserve resources too.
struct FreeCapacity {
  /// The task may fit on the hosts in `open`. `safe` is the subset of `open` that other tasks cannot fill.
  SetIndex open{}, safe{};
  /// Other tasks can fill at most this many of the hosts in `open` at once. So the task fits on at least max(size of
  /// `open` - `full`, size of `safe`) hosts.
  int full = 0;
  bool at_deploy = false;  // A task may find no free capacity even before a loss.
};

/// A group has members that are placed together, such as the tasks of one service. Either `fixed` or `branches` is
/// empty.
///
/// A loss takes the `fixed` members on its hosts. Of the others it takes at worst
///   sum of min(least, L) + min(count - sum of least, sum of (min(most, L) - min(least, L)))
/// where the sums are over the branches, and L is `per_host` times the lost hosts of a branch. The first term
/// counts the members that each branch must have, and the second those that Swarm may put in any branch.
struct Group {
  /// The names are those in Cluster::services. The list is empty if the members are not tasks.
  std::vector<std::string> services;
  int count = 0;  // This many members are up.
  /// The members are known to be on these hosts. The list is sorted, and repeats a host for each member on it.
  std::vector<HostIndex> fixed;
  std::vector<Branch> branches;  // Swarm places the members in these disjoint branches.
  /// Lost members restart on one of these hosts if one is left and the managers keep their quorum. Without a value,
  /// they never work again elsewhere.
  std::optional<SetIndex> restarts_on = {};
  std::optional<FreeCapacity> free_capacity = {};  // Without a value, every host always has enough capacity.
  int attempts = 0;           // The restart policy still allows this many restarts; 0 means no limit.
  RestartWaits waits = {};    // The settings of the service add these delays to a restart.
  bool holds_volume = false;  // A task on a dead node keeps a cluster volume from its replacement.
  /// These hosts serve the group's network storage. The loss of one stops all members.
  std::vector<HostIndex> servers = {};
  /// Says which nodes can access the members' data: `all`, those of one `region` or `zone`, one `node`, or `unknown`.
  /// `none` means that there is no data. Data in memory counts as `node`.
  stackfile::DataReach reach = stackfile::DataReach::node;
};

/// `swarm` stands for the managers, and `quorum` for a data quorum. `database` and `storage` are outside the Swarm.
enum class PartKind { swarm, entry, quorum, service, database, storage };

/// Returns the name that the JSON report uses, such as "quorum".
std::string_view name_of(PartKind kind);

/// Says why the lost tasks of a service do not work again on another node.
enum class RestartBlocker {
  none,        // Nothing blocks the restart.
  data,        // PartService::data stays on the node.
  global,      // A global service has one task on each node.
  no_restart,  // The restart condition is none.
  used_up,     // The running tasks have used up max_attempts.
  no_swarm,    // The plan is decentralized: each host runs the stack without a Swarm, so nothing moves.
  sealed,      // A new task serves only after somebody has unsealed it, as with Vault.
  label,       // The input does not show whether another node has the label that the service requires.
};

/// Says whether losses can be evaluated for a part, or else why not.
enum class Coverage {
  checked,
  absent,   // The input lacks the part, so the verdict omits it.
  idle,     // No member runs, or no member can run.
  unknown,  // The members may be anywhere.
};

/// Says why a part stops, or why its state is not known.
enum class Cause {
  none,
  already,        // The part does not work even before the loss.
  too_few,        // Too few members are left. For a service, PartService::restart_blocker says why.
  partition,      // Enough members are up, but too few reach each other or the managers.
  pinned,         // No eligible node is left for the service.
  data,           // The data is on the lost nodes.
  no_home,        // DNS keeps sending clients to an edge that reaches no home.
  no_answer,      // All regions that DNS may give to some clients are down.
  no_failover,    // Nothing answers the health check, so DNS keeps a region that is down.
  name_servers,   // All DNS servers of the zone are down.
  server,         // The server of the network storage is lost.
  no_managers,    // Swarm would restart the tasks elsewhere, but the managers have lost their quorum.
  free_capacity,  // The remaining nodes may be full.
  attempts,       // The restart attempts may be used up on nodes that Swarm has not yet found dead.
  volume,         // A task on a dead node keeps the cluster volume.
  // The remaining causes occur only with State::unknown.
  not_checked,    // PartBasis::not_checked says why.
  place,          // The part depends on something whose place is not known.
  cluster,        // The tasks may form a cluster of an unknown system.
  storage,        // It is not known which nodes reach the data.
  placement,      // The input does not show the constraints or mounts.
  addresses,      // An overlay network may have no address for a new task.
  limit,          // There are too many losses to try them all.
  settings,       // Settings or labels may keep the part from working as its system should.
  empty_primary,  // The primary may come back empty, and its replicas would copy the empty state.
  endpoint,       // A proxy has lost the one node from which it reads its routes.
};

/// Ranks the parts that the same loss stops. An earlier value matters more. `database` includes quorums whose members
/// vote, except caches. `store` is any other data server that is not a cache, such as a queue. `files` is an ordinary
/// service whose data may stay behind on a lost node.
enum class Importance { database, store, files, other, cache };

/// An uncertainty is a reason why the state of a part cannot be determined.
struct Uncertainty {
  Cause cause = Cause::none;
  std::string why;  // Messages quote this clause.
};

/// Records whether a part can be evaluated, and on which assumptions.
struct PartBasis {
  Coverage coverage = Coverage::checked;  // A part that is not checked has no groups and no fatal domains.
  std::string not_checked;  // The clause says why the part is not checked: "the spec has no load balancer".
  bool assumed = false;     // The quorum was inferred from settings; the user did not declare it.
  std::string note;         // The clause says what the verdict takes for granted. It may be empty.
  /// The verdict holds only if these statements are true, which the input cannot show. An example is "no client needs
  /// the port that only db1 publishes".
  std::vector<model::Condition> conditions;
  /// This lint finding, if any, decides the state of the part. Its `harm` says that the service does not start
  /// (`start`), that clients cannot reach it (`reach`), or that it does not fully recover from a failure (`comeback`).
  std::optional<model::Hazard> hazard;
};

/// Says how many tasks, managers or servers a part has, how many it needs, and where they may be.
struct PartMembers {
  /// The total includes members that are down or have no node. If it and `needs` are 0, no loss takes a member.
  int total = 0;
  /// This many members are up now. With fewer than `needs`, the part is already stopped and every loss is fatal.
  int up = 0;
  /// The part works while this many members are up.
  int needs = 1;
  /// This many members may be enough if the right ones are left, as in Kafka, where each piece of data is on only some
  /// brokers. 0 means the same as `needs`.
  int needs_at_best = 0;
  std::string needs_all;  // If a quorum needs all of its members, this clause may give the reason.
  /// Counts the members of a quorum that its settings name and the input lacks. They count in `up`, but their place
  /// is unknown. If the quorum needs one of them after a loss, its state is not known.
  int unseen = 0;
  /// This many load balancers are no members of the entry, because no port of the application is open on them.
  int silent = 0;
  /// The groups say where the members that are up may be. Each Group::count is included in `up`. The `unseen` members
  /// are in no group.
  std::vector<Group> groups;
  /// Says how a standby of the external database takes over: `automatic`, `manual` or `unknown`.
  model::Failover failover = model::Failover::unknown;
};

/// Lists the cases in which a loss does not provably stop the part, but its state is still reported as unknown.
struct PartUncertainties {
  /// Applies if the loss takes one of these hosts. They stand for the zones in which an external database or storage
  /// may be, when its exact zone is not known. For a service, the host is the one node that it asks for its routes.
  /// PartBasis::note gives the reason.
  std::optional<SetIndex> unsure;
  bool is_unplaced = false;  // The spec does not say where the database or the storage is, so `unsure` has every place.
  std::optional<Uncertainty> if_lost;       // Applies if the loss takes a member.
  std::optional<Uncertainty> if_restarted;  // Applies if the part needs a member that Swarm restarts.
  std::optional<Uncertainty> always;        // Applies to every loss.
  /// If the part's tasks seem to form a cluster of an unknown system, this is its index in Cluster::quorums.
  std::optional<std::size_t> suspected;
};

/// Describes what becomes of the tasks of a service, and of their data, after the loss of their node.
struct PartService {
  RestartBlocker restart_blocker = RestartBlocker::none;
  /// Describes the mounts that hold the service's data, and which nodes reach them.
  stackfile::KeptData data;
  bool store = false;           // The service is a database, a cache or a queue.
  bool leaves_data = false;     // Swarm may start a task on a node that lacks its data.
  bool restarts_empty = false;  // After the loss of its node, a new task runs without the data.
  bool pinned = false;          // The constraints allow one node, or only nodes that the input does not show.
  bool separate_data = false;   // There are several tasks, and each has data that the others lack.
  bool on_workers = false;      // Only the default of swarmplan limits its nodes: the managers run no tasks.
  bool agent = false;           // See ServiceRole::agent.
};

/// The indices refer to Application::parts, and the lists are sorted. If the services etcd1 to etcd3 form a quorum, the
/// lists have the quorum's part instead of theirs. A client that connects only to etcd1 lists that service too.
struct PartDependencies {
  std::vector<std::size_t> uses;       // The part needs each of these parts, except those declared optional.
  std::vector<std::size_t> routes;     // A proxy passes requests to these parts, and works without them.
  std::vector<std::size_t> behind;     // Requests for the part pass these proxies and logins.
  std::vector<std::size_t> includes;   // The entry includes the proxies, or else the services that publish ports.
  std::vector<std::size_t> supplies;   // If the part is an image registry, these services pull from it.
  std::vector<std::size_t> replicas;   // These services replicate this part, and nothing promotes them.
  std::optional<std::size_t> primary;  // If the part is in the `replicas` of another part, this is that part.
};

/// The loss of any listed domain or node can stop the part until that domain or node is back. Both lists are sorted.
struct FatalLosses {
  std::vector<model::DomainIndex> domains;
  std::vector<model::NodeIndex> nodes;
};

struct ClientPaths;  // ClientPaths says whether DNS and the edges lead all clients to a load balancer.

struct Part {
  std::string id;  // The id is "swarm", "entry", "database", "storage", or the name of the quorum or service.
  PartKind kind = PartKind::service;
  /// A quorum and its member services have this index into Cluster::quorums.
  std::optional<std::size_t> quorum;
  /// The part stands in for all services at once. It is either "service hosts", the hosts of a decentralized plan, or
  /// "services" or "services of STACK", which are added if the compose files have errors.
  bool stands_for_all = false;
  /// If the input has several stacks, a service or a quorum of services belongs to this one.
  std::string stack;
  /// The service is what its stack is there for, and not a tool or a job beside that.
  bool serves_stack = false;

  /// The application works only while its required parts work. A part is not required if it is optional, if no loss
  /// affects it, if the input does not describe it, or if another part represents it. A quorum represents its members,
  /// unless a client names only one, and the hosts of a decentralized plan represent their services.
  bool required = true;
  /// Says why the application works without the part: it is a `tool` such as a dashboard, a `job`, `off` (0 replicas
  /// and unused), or `declared` optional by the user. Otherwise the value is `no`. A member has the value of its
  /// quorum.
  model::Optional optional = model::Optional::no;
  Importance importance = Importance::other;

  PartBasis basis;
  PartMembers members;
  PartUncertainties uncertainties;
  PartService service;
  PartDependencies dependencies;
  FatalLosses fatal;
  /// Only the entry has these, and only if DNS or an edge can keep clients from a load balancer that is left.
  std::shared_ptr<const ClientPaths> client_paths;

  /// Returns true if a lint finding says that the part does not start, or that its clients do not reach it. The result
  /// is false if `uncertainties.always` is set, because the state of the part is then unknown.
  bool hindered() const { return basis.hazard && basis.hazard->harm != model::Harm::comeback && !uncertainties.always; }
  bool checked() const { return basis.coverage == Coverage::checked; }
  /// Returns true for a service whose tasks are members of a quorum. The quorum, not this part, then decides whether
  /// the application works.
  bool is_member() const { return kind == PartKind::service && quorum.has_value(); }
  /// Returns true if maintenance must keep the part running: it is required, it is a quorum, or it is a tool (such as a
  /// dashboard) that the user has not declared optional.
  bool is_guarded() const {
    return required || (!is_member() && (optional == model::Optional::tool ||
                                         (kind == PartKind::quorum && optional != model::Optional::no)));
  }
  /// Returns true if a lint finding says that the part works only while Swarm happens to place its tasks well.
  bool in_doubt() const {
    return basis.hazard && basis.hazard->harm != model::Harm::comeback &&
           basis.hazard->kind == text::Bearing::Kind::doubt;
  }
  /// Returns true for a cache, a queue or a similar server without a volume, unless the user has declared that it may
  /// start empty.
  bool keeps_data_in_memory() const {
    return kind == PartKind::service && (service.store || importance == Importance::store) &&
           service.data.reach == stackfile::DataReach::none && service.data.what.empty();
  }
  /// Returns true for an agent with local state, which is assumed to be of no use once its node is lost.
  bool has_state_of_node() const { return service.agent && !uncertainties.suspected && service.data.may_stay_behind(); }
  /// Returns true if the part is the hosts of a decentralized plan, each of which runs all services without a Swarm.
  bool is_hosts() const { return stands_for_all && service.restart_blocker == RestartBlocker::no_swarm; }
  /// Returns true for a database with automatic failover. The loss of any member interrupts it for an unknown time,
  /// because after one failover any member may be the primary.
  bool fails_over() const { return members.failover == model::Failover::automatic; }
  /// Returns true if the members must reach each other. Otherwise any one member that the managers reach is enough.
  bool votes() const { return kind == PartKind::swarm || (kind == PartKind::quorum && members.needs > 1); }
};

struct Links;  // Links computes and caches the network partitions that losses cause.

struct Application {
  /// The parts are ordered by PartKind. A decentralized plan has no part for the managers; the entry, the database and
  /// the storage are always there, checked or not. There are no parts for jobs, for unneeded services with 0 replicas,
  /// or for the placeholder services that swarmplan adds to a spec that has none.
  std::vector<Part> parts;

  IndexedVector<HostIndex, MemberHost> hosts;
  /// Parts share these sets of hosts. Each set is sorted and omits the hosts that are down.
  IndexedVector<SetIndex, std::vector<HostIndex>> sets;
  /// Lists the hosts in each failure domain.
  IndexedVector<model::DomainIndex, HostRuns> in_domain;
  /// Lists the places that fail completely with each domain.
  IndexedVector<model::DomainIndex, std::vector<model::PlaceIndex>> places_of;
  /// Lists the failure domains that contain each host.
  IndexedVector<HostIndex, std::vector<model::DomainIndex>> domains_of;
  /// Lists for each place the nodes of a running Swarm that may be in it, because no label says where they are.
  IndexedVector<model::PlaceIndex, std::shared_ptr<const HostRuns>> maybe_in;
  /// These network links connect the places. If the pointer is null, every place reaches every other.
  std::shared_ptr<Links> links;

  /// Makes tasks restart even without a manager quorum, for callers that count the loss of that quorum separately.
  bool assumes_quorum = false;

  double restart_s = 0;             // Lost tasks start elsewhere within this many seconds, not counting Group::waits.
  double restart_new_leader_s = 0;  // This time replaces `restart_s` if the loss may take the leader of the managers.
  /// DNS stops sending clients to a lost load balancer within this many seconds. It is unset if DNS is not configured.
  std::optional<double> failover_s;
};

}  // namespace planner::application
