#pragma once
// What all single losses do to the application: its state for each level, its weakest parts, and the goals it misses.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// What a loss, or the worst of several, does to one part.
struct PartOutcome {
  const Part* part = nullptr;
  Outcome outcome;
};

/// Has every part of Verdict::parts, except the services that keep working.
using PartOutcomes = std::vector<PartOutcome>;

struct LevelLosses {
  std::string level;
  std::vector<std::pair<model::DomainIndex, PartOutcomes>>
      domains;  // without edges, and without those that hold all nodes
};

/// A part with the smallest losses that stop it. If none does, those for which it is not known.
struct Weakness {
  PartOutcome hit;                // the worst of these losses
  std::string level;              // "node", "zone"
  std::vector<std::string> lost;  // ids
  Losable worst;                  // the loss of `hit`
};

/// A part that a loss named by a goal stops, or for which that is not known.
struct MissedGoal {
  std::size_t goal = 0;           // index in Goals::survive or Goals::application
  PartOutcome hit;                // of the worst such loss
  std::vector<Losable> witness;   // that loss; empty if the part is stopped already
  std::vector<std::string> lost;  // its ids, sorted
};

/// It points into the parts of its application, so the two may move together, but not be copied.
struct Verdict {
  Verdict() = default;
  Verdict(Verdict&&) = default;
  Verdict& operator=(Verdict&&) = default;

  /// The worst state of any required part after one loss: of a node, and of each level that has several domains.
  std::vector<std::pair<std::string, State>> states;
  std::vector<std::vector<State>> states_of_parts;  // for each of `states`, the same for each part
  const Part* weakest = nullptr;                    // null if nothing is worse than State::recovers

  // Each required part is in one of these.
  std::vector<const Part*> stopped;    // even before a loss
  std::vector<const Part*> unchecked;  // nothing is known
  std::vector<const Part*> parts;      // those that the rest is about

  PartOutcomes any_node;
  std::vector<LevelLosses> levels;        // from small to large
  std::vector<model::DomainIndex> whole;  // the domains that hold all nodes
  std::vector<Weakness> weaknesses;       // the weakest first

  std::vector<MissedGoal> missed_survival;     // by declared quorums
  std::vector<MissedGoal> missed_application;  // by required parts
};

/// Also fills in Part::fatal.
Verdict find_verdict(const model::Cluster& cluster, Application& application);

/// The worst loss of any `count` domains of the level. A part that only some of them stop has State::may_stop.
PartOutcomes hits_of_any(const Application& application, const model::Topology& topology, const std::string& level,
                         int count);

/// The parts that some single loss interrupts until Swarm has restarted them, each with the longest time.
std::map<const Part*, double> interrupted_parts(const Verdict& verdict);

/// True if some single loss interrupts the database until it has failed over. That time is not known.
bool database_fails_over(const Verdict& verdict);

/// What one loss does to the whole application.
struct ApplicationAfter {
  State state = State::works;        // the worst of the required parts
  std::vector<const Part*> because;  // those in that state; empty if it is State::works
  bool tool_stops = false;           // a tool is left without a replica, and nobody has declared it optional

  bool holds() const { return state < State::may_stop && !tool_stops; }
};

/// `outcomes` are those of all parts, in their order.
ApplicationAfter application_after(const Application& application, std::span<const Outcome> outcomes);

}  // namespace planner::application
