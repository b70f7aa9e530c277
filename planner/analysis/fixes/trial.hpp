#pragma once
// What the judge says about each part, in a form that can be compared before and after a change.
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/verdict.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::fixes {

/// A cluster with all that the judge has found.
struct Judged {
  const model::Cluster& cluster;
  const stackfile::Stack& stack;
  const application::Application& application;
  const application::Verdict& verdict;
};

/// Judges a changed copy. It is referred to, so it does not move.
struct Trial {
  explicit Trial(model::Cluster changed);
  Trial(const Trial&) = delete;
  Trial& operator=(const Trial&) = delete;

  Judged judged() const { return {cluster, stack, application, verdict}; }

  model::Cluster cluster;
  stackfile::Stack stack;
  application::Application application;
  application::Verdict verdict;
};

using PartId = std::pair<application::Kind, std::string>;

inline PartId id_of(const application::Part& part) { return {part.kind, part.id}; }

/// Each set has levels of which one loss is enough, and names of goals.
struct PartVerdict {
  std::set<std::string> stops;
  std::set<std::string> own;  // of `stops`, without those that are due to the managers or to a proxy
  std::set<std::string> unknown;
  int missing = 0;  // members without a node
  bool checked = true;
};

struct VerdictSummary {
  std::map<PartId, PartVerdict> parts;    // without the members of quorums, unless a client depends on one
  std::size_t crossings = 0;              // of [residency]
  std::set<std::string> leave_data = {};  // services that Swarm may start without their data, members too
  std::set<PartId> interrupted = {};      // by a single loss, until Swarm has restarted them
  std::set<PartId> idle = {};  // no node may run them, and no goal says so; they count as stopped by one node

  /// PartVerdict::own; empty for a part that it lacks.
  const std::set<std::string>& own_losses(const PartId& id) const;
};

VerdictSummary summary_of(const Judged& judged);

/// True if the part itself survives less afterwards.
bool gets_worse(const PartId& id, const VerdictSummary& before, const VerdictSummary& after);

/// What is worse afterwards, as clauses: "the loss of one zone can stop web".
std::vector<std::string> what_gets_worse(const VerdictSummary& before, const VerdictSummary& after);

}  // namespace planner::fixes
