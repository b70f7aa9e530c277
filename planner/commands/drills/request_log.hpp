#pragma once
// Formats, parses and analyses the log of a test client, to find the failures, pauses and lost writes that a failure
// test causes. The command `rehearse` has two such clients. The probe sends HTTP requests, and the writer stores
// increasing numbers, which the user's --read command prints later.
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"

namespace planner::drills {

/// LoggedRequest records one request of the probe, or one write. Times are seconds of one monotonic clock.
struct LoggedRequest {
  double start = 0;
  double end = 0;
  /// If true, the request succeeded. Otherwise `failure` says why it did not.
  bool answered = false;
  /// `number` holds the number that was written, or the HTTP status for the probe.
  std::int64_t number = 0;
  /// The request went to this node address.
  std::string entry = {};
  std::string failure = {};
};

/// Formats the request as one line, including the newline.
std::string log_line(const LoggedRequest& request);

/// Parses the lines of log_line, and ignores an incomplete last line.
std::vector<LoggedRequest> read_request_log(std::string_view text);

/// Returns true if requests have been succeeding without a failure for at least the 6 seconds before `now`.
bool is_steady(std::span<const LoggedRequest> requests, double now);

/// Returns true if the last request of the probe was answered with a redirect.
bool is_redirected(std::span<const LoggedRequest> requests);

/// A gap is an interval without a successful answer.
struct Gap {
  double from = 0;
  double to = 0;
};

/// Returns the longest interval between `from` and `to` in which no successful request ended.
Gap longest_gap_in(std::span<const LoggedRequest> requests, double from, double to);

/// Summarises the requests that ended between `from` and `to`: how many there were, how many failed, and the longest
/// gap.
ClientSeen client_seen(std::span<const LoggedRequest> requests, double from, double to);

/// Returns the numbers in the output of --read. A number must be alone on its line, apart from blanks and quotes.
std::set<std::int64_t> numbers_in(std::string_view text);

/// Returns the numbers of the writes that were acknowledged by `time`.
std::set<std::int64_t> acknowledged_until(std::span<const LoggedRequest> writes, double time);

}  // namespace planner::drills
