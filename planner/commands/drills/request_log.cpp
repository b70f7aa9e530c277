#include "planner/commands/drills/request_log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <sstream>

namespace planner::drills {
namespace {

constexpr double kSteady = 6;  // The unit is seconds. The time is longer than the timeout of the probe.

/// `requests` are in the order in which they were sent. Those before the last answer may hang at a lost task, and say
/// nothing about the gap.
int missed_in(std::span<const LoggedRequest> requests, const Gap& gap) {
  int missed = 0;
  for (const LoggedRequest& request : requests) {
    if (request.start > gap.to) break;
    if (request.answered && request.end <= gap.from)
      missed = 0;
    else if (!request.answered || request.end > gap.to)
      ++missed;
  }
  return missed;
}

}  // namespace

std::string log_line(const LoggedRequest& request) {
  std::string failure = request.failure;
  std::ranges::replace(failure, '\n', ' ');
  return fmt::format("{:.3f} {:.3f} {:d} {} {} {}\n", request.start, request.end, request.answered, request.number,
                     request.entry, failure);
}

std::vector<LoggedRequest> read_request_log(std::string_view text) {
  std::vector<LoggedRequest> requests;
  std::istringstream lines{std::string(text.substr(0, text.rfind('\n') + 1))};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    LoggedRequest request;
    if (!(words >> request.start >> request.end >> request.answered >> request.number >> request.entry)) continue;
    std::getline(words >> std::ws, request.failure);
    requests.push_back(std::move(request));
  }
  return requests;
}

bool is_steady(std::span<const LoggedRequest> requests, double now) {
  double last_failure = 0, next_answer_due = 0;
  for (const LoggedRequest& request : requests) {
    // The client rests after an answer, and the next may take as long.
    if (request.answered)
      next_answer_due = std::max(next_answer_due, request.end + 2 * (request.end - request.start));
    else
      last_failure = std::max(last_failure, request.end);
  }
  const auto begins_the_run = [&](const LoggedRequest& request) {
    return request.answered && request.end > last_failure && request.end <= now - kSteady;
  };
  return next_answer_due > now - kSteady && std::ranges::any_of(requests, begins_the_run);
}

bool is_redirected(std::span<const LoggedRequest> requests) {
  constexpr int kFirstRedirect = 300;
  return !requests.empty() && requests.back().answered && requests.back().number >= kFirstRedirect;
}

Gap longest_gap_in(std::span<const LoggedRequest> requests, double from, double to) {
  std::vector<double> answers{from, to};
  for (const LoggedRequest& request : requests)
    if (request.answered && request.end >= from && request.end <= to) answers.push_back(request.end);
  std::ranges::sort(answers);
  Gap longest{from, from};
  for (std::size_t i = 1; i < answers.size(); ++i)
    if (answers[i] - answers[i - 1] > longest.to - longest.from) longest = {answers[i - 1], answers[i]};
  return longest;
}

ClientSeen client_seen(std::span<const LoggedRequest> requests, double from, double to) {
  std::vector<LoggedRequest> within;
  std::ranges::copy_if(requests, std::back_inserter(within),
                       [&](const LoggedRequest& request) { return request.end >= from && request.end <= to; });
  std::ranges::stable_sort(within, {}, &LoggedRequest::start);
  const Gap gap = longest_gap_in(within, from, to);
  ClientSeen seen{.sent = static_cast<int>(within.size()),
                  .longest_gap_s = gap.to - gap.from,
                  .missed_in_gap = missed_in(within, gap)};
  for (std::size_t i = 0; i < within.size(); ++i) {
    if (i > 0) seen.resolution_s = std::max(seen.resolution_s, within[i].start - within[i - 1].start);
    if (within[i].answered) continue;
    ++seen.failed;
    seen.last_failure = within[i].failure;
  }
  return seen;
}

std::set<std::int64_t> numbers_in(std::string_view text) {
  constexpr const char* kAround = " \t\r\"";
  std::set<std::int64_t> numbers;
  std::istringstream lines{std::string(text)};
  for (std::string line; std::getline(lines, line);) {
    line.erase(line.find_last_not_of(kAround) + 1);
    line.erase(0, line.find_first_not_of(kAround));
    std::int64_t number = 0;
    const auto [end, failed] = std::from_chars(line.data(), line.data() + line.size(), number);
    if (failed == std::errc() && end == line.data() + line.size()) numbers.insert(number);
  }
  return numbers;
}

std::set<std::int64_t> acknowledged_until(std::span<const LoggedRequest> writes, double time) {
  std::set<std::int64_t> numbers;
  for (const LoggedRequest& write : writes)
    if (write.answered && write.end <= time) numbers.insert(write.number);
  return numbers;
}

}  // namespace planner::drills
