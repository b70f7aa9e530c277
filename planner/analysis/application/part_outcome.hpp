#pragma once
// The judge: what a loss does to a part of the application. Every command asks it. Where Swarm chooses the nodes, the
// worst choice counts.
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/links_after.hpp"
#include "planner/analysis/application/member_hosts.hpp"

namespace planner::application {

/// A domain, or else a machine.
struct Losable {
  std::optional<model::DomainIndex> domain;
  HostIndex host{};
  int weight = 0;  // upper bound of the members that it takes
};

/// "eu.a", "db-3", or "a machine in eu.a" for one without a name.
std::string id_of(const Application& application, const model::Topology& topology, const Losable& one);

// These have the partition that the loss causes.
HostLoss loss_of(const Application& application, const Losable& one);
HostLoss loss_of(const Application& application, model::DomainIndex domain);
HostLoss loss_of(const Application& application, model::NodeIndex node);
HostLoss loss_of(const Application& application, std::span<const Losable> together, HostLoss before = {});

/// These nodes, these autoscaled pools (both by index; may be empty), and whatever is outside the layout in `places`.
/// The nodes of `places` must be in `nodes`.
HostLoss loss_of(const Application& application, const model::Topology& topology,
                 const IndexedVector<model::NodeIndex, bool>& nodes, const IndexedVector<model::PoolIndex, bool>& pools,
                 std::span<const model::PlaceIndex> places);

/// From the best to the worst. The first two are promises: they hold for every placement that Swarm may choose.
enum class State {
  works,     // without interruption
  recovers,  // it stops, and works again by itself: after Outcome::seconds, unless it fails over
  unknown,   // neither a promise nor a stop can be shown
  may_stop,  // with some placements
  stops,     // until what is lost is back
};

/// As in JSON: "may_stop".
std::string_view name_of(State state);

struct Outcome {
  State state = State::works;
  Cause cause = Cause::none;  // from State::unknown on
  int left = 0;               // of PartMembers::total, at the moment of the loss, with the worst placement
  int left_at_best = 0;       // with the best placement
  /// At most this long until the lost tasks work elsewhere, or until DNS leaves out the lost load balancers. Also set
  /// with State::works. Nullopt if nothing is lost, no replacement is certain, or no figure is known.
  std::optional<double> seconds = {};
  const Part* through = nullptr;  // of the entry: the state and the cause are those of this part, which it includes
  bool cut_off = false;  // it counts as stopped only because the managers do not reach it, and serves those who do

  bool stops() const { return state >= State::may_stop; }
  bool by_choice() const { return state == State::may_stop; }
  bool promised() const { return state <= State::recovers; }
};

/// Costs a binary search for each fixed member and branch of the part, and of the Swarm if the part depends on it.
Outcome outcome_of(const Application& application, const Part& part, const HostLoss& loss);

/// The same for many parts and one loss. What the loss takes of the nodes that they share is counted once.
class LossJudge {
 public:
  /// Keeps the references.
  LossJudge(const Application& application, const HostLoss& loss)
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

/// Makes the outcome of a part that the entry includes its own, if it is worse.
void include(const Part& included, const Outcome& its, Outcome& entry);

enum class Often { never, sometimes, always };

struct AnyOutcome {
  Often stops = Often::never;    // over the choices of domains, each with its worst placement
  Outcome worst;                 // of the choice that is worst
  std::vector<Losable> witness;  // that choice; leaves out what adds nothing
  int least_left = 0;            // after any choice
  int most_left = 0;             // after the mildest choice
  /// False if the search ended at its limit. Then `never` is not claimed unless it is proved: `worst.state` is
  /// State::unknown and `stops` is `sometimes`. Otherwise only the numbers may be too favourable.
  bool exact = true;
};

/// In addition to `before`.
AnyOutcome outcome_of_any(const Application& application, const model::Topology& topology, const Part& part,
                          const AnyLoss& any, const HostLoss& before = {});

/// The same for all parts, in their order. Services that are placed alike are judged once.
std::vector<AnyOutcome> outcomes_of_any(const Application& application, const model::Topology& topology,
                                        const AnyLoss& any);
std::vector<AnyOutcome> outcomes_of_any(const Application& application, const model::Topology& topology,
                                        const AnyLoss& any, std::span<const std::size_t> alike);  // from first_alike

/// For each part, the number of the first one to which every loss does the same.
std::vector<std::size_t> first_alike(const Application& application);

/// True if the places of all members are known: Swarm has no choice.
bool is_determined(const Application& application, const Part& part);

/// The host of each member that is up, sorted. The part must be determined.
std::vector<HostIndex> member_hosts(const Application& application, const Part& part);

/// Null if there is none. Of quorums and services it returns the first.
const Part* find_part(const Application& application, Kind kind);

}  // namespace planner::application
