#include "planner/commands/drills/client_pace.hpp"

#include <algorithm>
#include <vector>

namespace planner::drills {
namespace {

// The times are in seconds.
constexpr double kShortestInterval = 0.1;
constexpr double kLongestInterval = 5;
constexpr double kLongestRest = 2;
constexpr double kBeforeFirstAnswer = 2;

/// A server goes on with a request that its client has given up, so requests become rarer as a pause goes on.
constexpr double kShareOfPause = 0.1;
constexpr std::size_t kDurationsKept = 3;

}  // namespace

void ClientPace::sent(std::int64_t request, double now) {
  in_flight_[request] = now;
  latest_ = {request, now};
}

void ClientPace::ended(std::int64_t request, bool answered, double now) {
  const auto start = in_flight_.extract(request);
  if (!start) return;
  if (latest_ && latest_->request == request) latest_->end = now;
  if (!answered) return;
  last_answer_ = now;
  durations_.push_back(now - start.mapped());
  if (durations_.size() > kDurationsKept) durations_.pop_front();
}

double ClientPace::usual_duration() const {
  std::vector<double> sorted(durations_.begin(), durations_.end());
  std::ranges::sort(sorted);
  return sorted[sorted.size() / 2];
}

bool ClientPace::is_due(double now) const {
  if (!latest_) return true;
  const auto& [request, start, end] = *latest_;
  // A program that is starting needs the processors most.
  if (!last_answer_) return end && now >= *end + std::clamp(*end - start, kBeforeFirstAnswer, kLongestInterval);
  if (in_flight_.size() >= kMostInFlight) return false;
  if (now < start + std::clamp((start - *last_answer_) * kShareOfPause, kShortestInterval, kLongestInterval))
    return false;
  if (end) return now >= *end + std::min(*end - start, kLongestRest);
  // The routing mesh may have sent the latest request to a lost node. Waiting for its end would look like a pause.
  return now >= start + std::max(limit_ / kMostInFlight, 2 * usual_duration());
}

}  // namespace planner::drills
