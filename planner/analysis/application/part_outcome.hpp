#pragma once
// Provides the evaluator, which all commands use to find out what a loss (hosts that fail together) does to a part. A
// part is one thing that the application needs, such as a service, the managers or the entry (load balancers and
// proxies). It works while enough of its members (tasks, managers or servers) are up. Where Swarm chooses the nodes,
// the worst placement counts.
//
// `application` lists all parts and the hosts on which they may run. `topology` lists the Swarm's nodes and their
// failure domains, such as zones. A host is a node, or a machine outside the Swarm such as a load balancer. A HostLoss
// lists the hosts that are down or drained, and any network partition.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/links_after.hpp"
#include "planner/analysis/application/member_hosts.hpp"

namespace planner::application {

/// Names one thing that can fail: the failure domain `domain`, such as a zone, or else the machine `host`.
struct Losable {
  std::optional<model::DomainIndex> domain;
  HostIndex host{};
  int weight = 0;  // Its loss takes at most this many members of the part that is being evaluated.
};

/// Returns a name for messages: "eu.a", "db-3", or "a machine in eu.a" for a machine without a name.
std::string id_of(const Application& application, const model::Topology& topology, const Losable& one);

// These overloads return the hosts that fail with the given domains or machines, in addition to `before`. The result
// includes the network partition that the loss causes.
HostLoss loss_of(const Application& application, const Losable& one);
HostLoss loss_of(const Application& application, model::DomainIndex domain);
HostLoss loss_of(const Application& application, model::NodeIndex node);
HostLoss loss_of(const Application& application, std::span<const Losable> together, HostLoss before = {});

/// Returns the loss of each node and each autoscaled pool (a set of identical nodes) whose element in `nodes` or
/// `pools` is true. An empty vector selects none. `places` lists regions, zones or racks that are down. It adds only
/// the hosts in them that are not nodes, so the caller must also select their nodes and pools. The result has no
/// partition.
HostLoss loss_of(const Application& application, const model::Topology& topology,
                 const IndexedVector<model::NodeIndex, bool>& nodes, const IndexedVector<model::PoolIndex, bool>& pools,
                 std::span<const model::PlaceIndex> places);

/// The states are ordered from the best to the worst. The first two are guarantees: they hold for every placement that
/// Swarm may choose.
enum class State {
  works,     // The part works without interruption.
  recovers,  // The part stops and works again by itself, within Outcome::seconds or after a failover.
  unknown,   // Neither a guarantee nor a stop can be shown.
  may_stop,  // The part stops with some placements.
  stops,     // The part stops until the lost hosts are back.
};

/// Returns the name that the JSON report uses, such as "may_stop".
std::string_view name_of(State state);

struct Outcome {
  State state = State::works;
  /// Gives the reason for State::unknown and worse states. Examples are `too_few` (too few members are left), `pinned`
  /// (no eligible node is left) and `data` (the data is on the lost nodes).
  Cause cause = Cause::none;
  int left = 0;          // This many members are up right after the loss, with the worst placement.
  int left_at_best = 0;  // This many members are up with the best placement.
  /// The lost tasks work elsewhere, or DNS omits the lost load balancers, within this time. It may be set with
  /// State::works too. It is nullopt if nothing is lost, no lost task is guaranteed to work again on another node, or
  /// no figure is known.
  std::optional<double> seconds = {};
  /// The pointer is set only in the outcome of the entry. It names the service, such as the proxy, from which the state
  /// and the cause were copied; see include().
  const Part* through = nullptr;
  /// The part counts as stopped only because the managers do not reach it. It still serves clients that reach it.
  bool cut_off = false;
  /// If the entry stops or pauses because edges reach no home, these are their number and the name of the first.
  int edges = 0;
  std::string_view edge = {};

  /// Returns true if the part stops with at least one placement.
  bool stops() const { return state >= State::may_stop; }
  /// Returns true if Swarm's choice of nodes decides whether the part stops.
  bool by_choice() const { return state == State::may_stop; }
  /// Returns true if the part is guaranteed to work, or to recover by itself.
  bool promised() const { return state <= State::recovers; }
};

/// Evaluates one loss for one part. It costs a binary search for each member on a known host and for each set of
/// candidate hosts, including those of the managers if the part depends on them.
Outcome outcome_of(const Application& application, const Part& part, const HostLoss& loss);

/// Evaluates one loss for many parts. The lost hosts of a set that several parts share are counted only once.
class LossEvaluator {
 public:
  /// Both arguments must outlive this object.
  LossEvaluator(const Application& application, const HostLoss& loss)
      : application_(application),
        loss_(loss),
        down_(application, loss.down),
        without_tasks_(application, loss.without_tasks) {}

  Outcome outcome_of(const Part& part) const;

 private:
  const Application& application_;
  const HostLoss& loss_;
  LostHosts down_, without_tasks_;
};

/// Makes the entry no better than a service through which its requests pass, such as Traefik. `included` is that
/// service. If its outcome `included_outcome` is worse than `entry`, the state, cause and time are copied to `entry`.
void include(const Part& included, const Outcome& included_outcome, Outcome& entry);

enum class Frequency { never, sometimes, always };

/// Sums up the outcomes of all losses that match a pattern such as "any two zones" (an AnyLoss).
struct AnyOutcome {
  /// Says whether none, some or all of the losses stop the part, each with its worst placement.
  Frequency stops = Frequency::never;
  Outcome worst;  // The worst loss has this outcome.
  /// The worst loss takes these domains or machines. Those that make no difference may be omitted.
  std::vector<Losable> witness;
  int least_left = 0;  // Every loss leaves at least this many members.
  int most_left = 0;   // The mildest loss leaves this many members.
  /// The flag is false if the search ended at its limit, so the numbers may be too favourable. If it has then neither
  /// found a stop nor proved survival, `worst.state` is State::unknown and `stops` is `sometimes`.
  bool exact = true;
};

/// Evaluates the losses that match `any`, each in addition to the hosts that are already lost in `before`.
AnyOutcome outcome_of_any(const Application& application, const model::Topology& topology, const Part& part,
                          const AnyLoss& any, const HostLoss& before = {});

/// Returns outcome_of_any for all parts, in their order. Equivalent parts are evaluated once. `alike` is the result of
/// first_alike, for callers that already have it.
std::vector<AnyOutcome> outcomes_of_any(const Application& application, const model::Topology& topology,
                                        const AnyLoss& any);
std::vector<AnyOutcome> outcomes_of_any(const Application& application, const model::Topology& topology,
                                        const AnyLoss& any, std::span<const std::size_t> alike);

/// Returns for each part the index of the first equivalent part. Equivalent parts have the same outcome for every loss.
std::vector<std::size_t> first_alike(const Application& application);

/// Returns true if the hosts of all members are known, so that Swarm has no choice.
bool is_determined(const Application& application, const Part& part);

/// Returns the host of each member that is up, in ascending order. is_determined must be true for the part.
std::vector<HostIndex> member_hosts(const Application& application, const Part& part);

/// Returns the first part of that kind, or null if there is none. The kinds are `swarm` (the managers), `entry`,
/// `quorum`, `service`, `database` and `storage`.
const Part* find_part(const Application& application, PartKind kind);

}  // namespace planner::application
