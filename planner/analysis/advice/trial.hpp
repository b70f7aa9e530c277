#pragma once
// Evaluates a changed copy of a cluster and compares the result with the original, so that the search for fixes can
// reject a change that does harm. The verdict says which losses of nodes or failure domains stop which parts. A part is
// one thing that the application needs, such as a service or a quorum (a replicated store).
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/part_standing.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::advice {

/// Refers to a cluster (the parsed input, with nodes and services), its stack (those services as they are deployed),
/// the model of its parts, and their verdict.
struct EvaluatedCluster {
  const model::Cluster& cluster;
  const stackfile::Stack& stack;
  const application::Application& application;
  const application::Verdict& verdict;
};

/// A trial owns a changed cluster and evaluates it on construction. Other objects refer to its fields, so it can be
/// neither copied nor moved.
struct Trial {
  explicit Trial(model::Cluster changed);
  Trial(const Trial&) = delete;
  Trial& operator=(const Trial&) = delete;

  /// Returns references to the cluster and its results.
  EvaluatedCluster judged() const { return {cluster, stack, application, verdict}; }

  model::Cluster cluster;
  stackfile::Stack stack;
  application::Application application;
  application::Verdict verdict;
};

/// Identifies a part by its kind and name, such as {PartKind::service, "web"}.
using PartId = std::pair<application::PartKind, std::string>;

inline PartId id_of(const application::Part& part) { return {part.kind, part.id}; }

/// Sums up the verdict on one part. The sets name single losses, such as "one zone", and the losses in the user's
/// survival goals, such as "two nodes".
struct PartVerdict {
  /// These losses can stop the part.
  std::set<std::string> stops;
  /// This subset of `stops` omits the losses that stop the part only because the managers lose their quorum or a proxy
  /// stops.
  std::set<std::string> own;
  /// The state of the part is unknown after these losses.
  std::set<std::string> unknown;
  /// Its states are those of each level, and those of the losses in the goals.
  application::PartStanding standing;
};

struct VerdictSummary {
  /// The map omits the managers, and the member services of quorums unless a client depends on that one member.
  std::map<PartId, PartVerdict> parts;
  std::size_t crossings = 0;  // Counts the violations of the user's data residency rules ([residency]).
  /// Swarm may start these services, including members of quorums, on a node that lacks their data.
  std::set<std::string> leave_data = {};
  std::set<PartId> interrupted = {};  // A single loss interrupts these parts until Swarm has restarted them.
  /// These required parts do not run even before a loss, because no node is eligible. They have "one node" in
  /// PartVerdict::stops and PartVerdict::own. The set omits a part that misses one of the user's survival goals.
  std::set<PartId> idle = {};

  /// Returns PartVerdict::own, or an empty set if `parts` lacks the id.
  const std::set<std::string>& own_losses(const PartId& id) const;
};

/// Sums up the verdict for the comparisons below. The result does not refer to `evaluated`, and may outlive it.
VerdictSummary summary_of(const EvaluatedCluster& evaluated);

/// Returns true if application::changes_of finds this part worse.
bool gets_worse(const PartId& id, const VerdictSummary& before, const VerdictSummary& after);

/// Returns a clause for each thing that the change makes worse: "the loss of one zone can stop web".
std::vector<std::string> what_gets_worse(const VerdictSummary& before, const VerdictSummary& after);

/// Works like what_gets_worse, but ignores further losses that stop a part. A service that is pinned beside the data
/// that it reads then stops with that node, instead of running without the data.
std::vector<std::string> what_pins_make_worse(const VerdictSummary& before, const VerdictSummary& after);

}  // namespace planner::advice
