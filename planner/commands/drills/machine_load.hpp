#pragma once
// This file decides whether the machine that runs a test Swarm was so busy that the measured times say nothing about
// the application.
#include <span>

namespace planner::drills {

/// LoadSample describes the load since the previous sample.
struct LoadSample {
  /// The time is in seconds of a monotonic clock.
  double time = 0;
  /// A slowdown of 3 means that a program got a third of a processor.
  double slowdown = 1;
};

/// Returns true if programs ran at a third of their speed or less for at least half of the sampled time between `from`
/// and `to`. The samples must be sorted by time.
bool was_busy(std::span<const LoadSample> samples, double from, double to);

}  // namespace planner::drills
