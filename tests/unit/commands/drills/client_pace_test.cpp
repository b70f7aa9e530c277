// These tests check the request rate of a rehearsal's clients against simulated servers.
#include "planner/commands/drills/client_pace.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>

#include "planner/commands/drills/request_log.hpp"

namespace planner::test::client_pace_test {
namespace {

constexpr double kLimit = 5, kStep = 0.01, kProcessors = 2;

/// Describes how a server handles one request.
struct Service {
  double work = 0;  // The request takes this many CPU seconds, even if the client gives up.
  bool hangs = false;
  bool fails = false;
};

struct Run {
  std::vector<drills::LoggedRequest> log;
  std::size_t most_in_flight = 0;
  double work_done = 0;

  drills::ClientSeen seen(double from, double to) const { return drills::client_seen(log, from, to); }
};

struct Request {
  std::int64_t number = 0;
  double start = 0;
  Service service;
  bool is_awaited = true;
};

/// The requests share the processors.
Run run_for(double seconds, const std::function<Service(std::int64_t number, double now)>& serve) {
  Run run;
  drills::ClientPace pace(kLimit);
  std::vector<Request> requests;
  std::int64_t sent = 0;
  for (int step = 0; step * kStep < seconds; ++step) {
    const double now = step * kStep;
    const auto working = std::ranges::count_if(requests, [](const Request& each) { return each.service.work > 0; });
    for (Request& request : requests) {
      const double done =
          std::min(request.service.work, kStep / std::max(1.0, static_cast<double>(working) / kProcessors));
      request.service.work -= done;
      run.work_done += done;
      const bool has_reply = request.service.work <= 0 && !request.service.hangs;
      if (!request.is_awaited || (!has_reply && now < request.start + kLimit)) continue;
      request.is_awaited = false;
      run.log.push_back({request.start, now, has_reply && !request.service.fails});
      pace.ended(request.number, run.log.back().answered, now);
    }
    std::erase_if(requests, [](const Request& each) { return !each.is_awaited && each.service.work <= 0; });
    if (!pace.is_due(now)) continue;
    pace.sent(sent, now);
    requests.push_back({sent, now, serve(sent, now)});
    ++sent;
    const auto awaited = static_cast<std::size_t>(std::ranges::count_if(requests, &Request::is_awaited));
    run.most_in_flight = std::max(run.most_in_flight, awaited);
  }
  return run;
}

}  // namespace

TEST_CASE("a quick page is asked about ten times a second") {
  const drills::ClientSeen seen = run_for(10, [](std::int64_t, double) { return Service{0.005}; }).seen(0, 10);
  CHECK(seen.sent >= 90);
  CHECK(seen.sent <= 100);
  CHECK(seen.resolution_s < 0.12);
}

TEST_CASE("a page of any cost gets one request at a time, and leaves a processor free") {
  for (const double work : {0.15, 0.5, 1.5, 4.5}) {
    CAPTURE(work);
    const Run run = run_for(120, [&](std::int64_t, double) { return Service{work}; });
    CHECK(run.seen(0, 120).failed == 0);
    CHECK(run.most_in_flight == 1);
    CHECK(run.work_done < 120 * 0.75);
  }
}

TEST_CASE("a page that becomes slow is not overloaded") {
  const Run run = run_for(120, [](std::int64_t, double now) { return Service{now < 10 ? 0.05 : 3}; });
  CHECK(run.most_in_flight <= drills::kMostInFlight);
  CHECK(run.seen(60, 120).sent > 5);
  CHECK(run.seen(60, 120).failed == 0);
}

TEST_CASE("before the first answer, requests are rare") {
  CHECK(run_for(60, [](std::int64_t, double) { return Service{.fails = true}; }).log.size() <= 30);
  CHECK(run_for(60, [](std::int64_t, double) { return Service{.hangs = true}; }).most_in_flight == 1);
}

TEST_CASE("requests that hang at a lost task do not keep the others from being answered") {
  const Run run =
      run_for(40, [](std::int64_t number, double now) { return Service{.hangs = now > 5 && number % 2 == 0}; });
  CHECK(run.most_in_flight <= drills::kMostInFlight);
  CHECK(run.seen(5, 40).failed > 20);
  CHECK(run.seen(5, 40).longest_gap_s < 1.5);
}

TEST_CASE("a pause is measured as finely as the result says") {
  for (const double pause : {3, 20, 90})
    for (const bool hangs : {false, true}) {
      const Run run = run_for(120, [&](std::int64_t, double now) {
        const bool is_down = now >= 10 && now < 10 + pause;
        return Service{.hangs = is_down && hangs, .fails = is_down};
      });
      const drills::ClientSeen seen = run.seen(0, 120);
      CAPTURE(pause);
      CHECK(run.most_in_flight <= drills::kMostInFlight);
      CHECK(seen.longest_gap_s >= pause);
      CHECK(seen.longest_gap_s <= pause + seen.resolution_s + 0.15);
      CHECK(seen.resolution_s <= std::max(1.0, pause / 10) + 0.05);
    }
}

}  // namespace planner::test::client_pace_test
