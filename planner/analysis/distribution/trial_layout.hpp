#pragma once
// Checks a candidate placement of the Swarm's managers against the goals in the user's TOML file, with the same full
// analysis as a report. The placement search uses it for goals that counting managers cannot decide, such as downtime.
#include <string>
#include <vector>

#include "planner/analysis/distribution/buckets.hpp"

namespace planner::distribution {

/// TrialLayout holds a copy of a cluster (the parsed file, with its zones, links and goals) whose only nodes are the
/// managers of the candidate placement.
class TrialLayout {
 public:
  /// `bucketed` divides the nodes of `cluster` into buckets of interchangeable nodes, and must outlive this object.
  TrialLayout(const model::Cluster& cluster, const BucketedLayout& bucketed);

  /// Returns the goals that are missed if bucket i has counts[i] managers. The names are keys of the [goals] table,
  /// such as "survive.zone", "survive_together", "commit_latency" or "downtime". A goal that cannot be evaluated does
  /// not count as missed.
  std::vector<std::string> missed_goals(const Counts& counts);

 private:
  /// Replaces all nodes of the copy with the managers of `counts`.
  void place_managers(const Counts& counts);

  const BucketedLayout& bucketed_;
  model::Cluster cluster_;
};

}  // namespace planner::distribution
