#include "planner/analysis/failure/limits.hpp"

namespace planner::failure {
namespace {

Limit judged(double allowed, double found) { return {allowed, found, found <= allowed}; }

}  // namespace

double expected_downtime(const chance::QuorumLoss& loss) {
  return loss.with_links.value_or(loss.total.probability) * chance::kMinutesPerYear;
}

Limits judge_limits(const model::Goals& goals, const quorum::Quorum& quorum, const links::LatencyJudged& latency,
                    const std::optional<chance::QuorumLoss>& loss) {
  Limits limits;
  if (goals.max_managers) limits.max_managers = judged(goals.max_managers->count, quorum.managers);
  if (goals.commit_latency && latency.latency)
    limits.commit_latency = judged(goals.commit_latency->seconds * 1000, latency.latency->worst_ms);
  if (goals.downtime && loss) limits.downtime = judged(goals.downtime->seconds / 60, expected_downtime(*loss));
  return limits;
}

}  // namespace planner::failure
