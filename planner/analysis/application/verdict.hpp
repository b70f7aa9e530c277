#pragma once
// Computes the verdict, the main result of a report: what the loss of any one node or failure domain does to the
// application, which parts are weakest, and which of the user's survival goals are missed. A part is one thing that the
// application needs, such as a service or the managers. A level is a kind of loss, such as "node", "zone" or "region".
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run. An Outcome gives the State of a part after a loss (works, recovers, unknown,
// may_stop or stops, from best to worst) and the cause. A Losable names one node or one failure domain. A part is
// required unless the application works without it.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// Pairs a part with its outcome after one loss, or after the worst of several. The names below call such a pair a
/// "hit".
struct PartOutcome {
  const Part* part = nullptr;
  Outcome outcome;
};

/// The list has every part of Verdict::parts, except the services that keep working.
using PartOutcomes = std::vector<PartOutcome>;

/// Describes the loss of each single domain of one level.
struct LevelLosses {
  std::string level;
  /// Pairs each domain of the level with the outcomes of its loss. Edge locations, which are outside the Swarm, and
  /// domains that hold all nodes are left out.
  std::vector<std::pair<model::DomainIndex, PartOutcomes>> domains;
};

/// A weakness is a part with the single losses that stop it, on the smallest level that has any ("node" before "zone").
/// If no single loss stops the part, the weakness has those that make its state unknown.
struct Weakness {
  PartOutcome hit;                // The outcome is that of the worst such loss.
  std::string level;              // All these losses have this level.
  std::vector<std::string> lost;  // Each id names a node or domain whose loss alone has that effect.
  Losable worst;                  // The loss of this node or domain causes `hit`.
};

/// Records that a loss which a goal covers stops a part, or makes its state unknown. The user's goals name the losses
/// that the quorums (Goals::survive) or all required parts (Goals::application) must survive.
struct MissedGoal {
  std::size_t goal = 0;  // The index refers to Goals::survive or Goals::application.
  PartOutcome hit;       // The outcome is that of the worst such loss.
  /// That loss takes these nodes or domains. The list is empty if the part is already stopped.
  std::vector<Losable> witness;
  std::vector<std::string> lost;  // The list has the sorted ids of `witness`.
};

/// A verdict points into Application::parts, so it may be moved together with its application, but not copied.
struct Verdict {
  Verdict() = default;
  Verdict(Verdict&&) = default;
  Verdict& operator=(Verdict&&) = default;

  /// Pairs each level with the worst state of any required part after one loss. It covers "node" and each level that
  /// has several domains.
  std::vector<std::pair<std::string, State>> states;
  /// Element [i][j] is the worst state of Application::parts[j] on the level of `states[i]`.
  std::vector<std::vector<State>> states_of_parts;
  /// The weakest part is the first of `stopped`, or else of `weaknesses`, `unchecked` or `parts`, in that order. The
  /// pointer is null if no state is worse than State::recovers.
  const Part* weakest = nullptr;

  // Each required part is in exactly one of these three lists.
  std::vector<const Part*> stopped;    // These parts do not work even before a loss.
  std::vector<const Part*> unchecked;  // The input says too little to evaluate these parts.
  std::vector<const Part*> parts;      // These parts work now, and the losses below describe them.

  /// Each part has the outcome of the single node loss that is worst for it.
  PartOutcomes any_node;
  std::vector<LevelLosses> levels;        // The levels are ordered from small to large.
  std::vector<model::DomainIndex> whole;  // Each of these domains holds all nodes, so `levels` omits it.
  /// Parts that stop come before those with an unknown state. Within each group, smaller levels come first.
  std::vector<Weakness> weaknesses;

  /// Replicated stores that the user has declared as quorums miss these goals of Goals::survive.
  std::vector<MissedGoal> missed_survival;
  std::vector<MissedGoal> missed_application;  // Required parts miss these goals of Goals::application.
};

/// Computes the verdict, and records in Part::fatal which nodes and domains stop each part.
Verdict find_verdict(const model::Cluster& cluster, Application& application);

/// Returns each part's worst outcome after the loss of any `count` domains of the level. A part that only some of those
/// losses stop has State::may_stop.
PartOutcomes hits_of_any(const Application& application, const model::Topology& topology, const std::string& level,
                         int count);

/// Returns the parts that some single loss interrupts until Swarm has restarted them, each with the longest
/// interruption in seconds.
std::map<const Part*, double> interrupted_parts(const Verdict& verdict);

/// Returns true if the loss of one domain interrupts a database with automatic failover until it has a new primary.
/// That time is not known.
bool database_fails_over(const Verdict& verdict);

/// Returns the seconds until DNS has dropped an edge that some single loss leaves without a home. Returns nullopt if no
/// single loss interrupts the entry in that way.
std::optional<double> pause_of_edges(const Verdict& verdict);

/// Describes the state of the whole application after one loss.
struct ApplicationAfter {
  State state = State::works;        // The state is the worst among the required parts.
  std::vector<const Part*> because;  // These parts are in that state. The list is empty for State::works.
  /// If true, a tool has no replica left. A tool is a service, such as a dashboard, that is not required although the
  /// user has not declared it optional.
  bool tool_stops = false;

  /// Returns true unless a required part may stop or a tool stops. An unknown state does not count as a stop.
  bool holds() const { return state < State::may_stop && !tool_stops; }
};

/// Sums up `outcomes`, which has one outcome for each of Application::parts, in the same order.
ApplicationAfter application_after(const Application& application, std::span<const Outcome> outcomes);

}  // namespace planner::application
