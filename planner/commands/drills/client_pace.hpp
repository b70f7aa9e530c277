#pragma once
// This file decides when a test client sends its next request to the application in a rehearsal, which is a failure
// test on a local Swarm. All nodes share one machine, so a client that kept its rate while the answers slow down would
// cause the outage that it measures.
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>

namespace planner::drills {

/// A client has at most this many unfinished requests.
constexpr std::size_t kMostInFlight = 5;

/// ClientPace paces one client. All times are seconds of one monotonic clock, and `request` is an ID that the caller
/// chooses.
class ClientPace {
 public:
  /// `limit` is the timeout of a request, in seconds.
  explicit ClientPace(double limit) : limit_(limit) {}

  /// Records the start of a request.
  void sent(std::int64_t request, double now);

  /// Records the end of a request; `answered` means that it succeeded. Ignores a request that is not in flight.
  void ended(std::int64_t request, bool answered, double now);

  /// Returns true if the next request should be sent now. Until the first success, requests go one at a time, 2 to 5
  /// seconds apart. After that, at most ten go out per second, and fewer as an outage goes on. The client rests after a
  /// request for as long as it took, up to 2 seconds. If the request hangs, the next one waits at least `limit` /
  /// kMostInFlight seconds from its start.
  bool is_due(double now) const;

 private:
  /// Latest describes the request that was sent last.
  struct Latest {
    std::int64_t request = 0;
    double start = 0;
    std::optional<double> end = {};
  };

  /// Returns the median of `durations_`.
  double usual_duration() const;

  double limit_;
  /// `in_flight_` maps each unfinished request to its start time.
  std::map<std::int64_t, double> in_flight_;
  std::optional<Latest> latest_;
  std::optional<double> last_answer_;
  /// The last few successful requests took this long.
  std::deque<double> durations_;
};

}  // namespace planner::drills
