#pragma once
// Compares the numeric goals with the layout. Rules and reports share the result.
#include <optional>

#include "planner/analysis/chance/quorum_loss.hpp"
#include "planner/analysis/links/latency.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::failure {

struct Limit {
  double allowed = 0;
  double found = 0;
  bool met = true;  // found ≤ allowed
};

/// A limit is nullopt if the spec does not state the goal or lacks the figures to judge it.
struct Limits {
  std::optional<Limit> max_managers;    // managers
  std::optional<Limit> commit_latency;  // milliseconds, for the slowest leader
  std::optional<Limit> downtime;        // expected minutes per year without a quorum
};

/// Returns the expected minutes per year without a quorum. Includes link failures if the links have figures.
double expected_downtime(const chance::QuorumLoss& loss);

Limits judge_limits(const model::Goals& goals, const quorum::Quorum& quorum, const links::LatencyJudged& latency,
                    const std::optional<chance::QuorumLoss>& loss);

}  // namespace planner::failure
