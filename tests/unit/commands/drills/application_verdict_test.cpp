// These tests use invented observations to check what a rehearsal concludes from its clients' logs.
#include "planner/commands/drills/application_verdict.hpp"

#include <doctest/doctest.h>

#include "planner/commands/drills/request_log.hpp"

namespace planner::test::application_verdict_test {
namespace {

using application::State;

drills::Drill predicted(State state) {
  drills::Drill drill;
  drill.application = {state, 57.0};
  return drill;
}

drills::ApplicationSeen with_gap(double seconds, bool to_the_end = false) {
  return {drills::ClientSeen{400, 30, seconds, to_the_end, "status 502", 30, 0.1}};
}

/// Builds a log with one request per second. In `answers`, + is an answered request and - is an unanswered one.
std::vector<drills::LoggedRequest> log_of(std::string_view answers) {
  std::string text;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const auto time = static_cast<double>(i + 1);
    text += drills::log_line({time, time, answers[i] == '+', static_cast<std::int64_t>(i), "192.0.2.1", "no\nanswer"});
  }
  return drills::read_request_log(text + "99.0 99.0 1 7");
}

}  // namespace

TEST_CASE("a log gives the failures and the longest pause after the loss") {
  const drills::ClientSeen seen = drills::client_seen(log_of("-+++----+-++"), 3.5, 12.5);
  CHECK(seen.sent == 9);
  CHECK(seen.failed == 5);
  CHECK(seen.longest_gap_s == 5);
  CHECK(seen.missed_in_gap == 4);
  CHECK(seen.resolution_s == 1);
  CHECK(seen.last_failure == "no answer");
  CHECK(drills::acknowledged_until(log_of("-++-+"), 4) == std::set<std::int64_t>{1, 2});
}

TEST_CASE("a client is steady only after an unbroken run of answers that lasts until now") {
  CHECK(drills::is_steady(log_of("--+++++++"), 9));
  CHECK_FALSE(drills::is_steady(log_of("+++++++-+"), 9));
  CHECK_FALSE(drills::is_steady(log_of("+-+-+-+-+-+-+"), 13));
  CHECK_FALSE(drills::is_steady(log_of("+++++++++"), 20));
  CHECK_FALSE(drills::is_steady({}, 20));
}

TEST_CASE("writes that wait for a failover are a pause, although most of them succeed in the end") {
  std::vector<drills::LoggedRequest> writes{{0.9, 1, true}, {1.1, 11.1, false}};
  for (const double start : {3.1, 5.1, 7.1, 9.1}) writes.push_back({start, 13 + start / 100, true});
  const drills::ApplicationSeen seen{.writer = drills::client_seen(writes, 0, 13.2)};
  CHECK(drills::state_seen(seen) == State::recovers);
  CHECK(drills::broken_promises(predicted(State::works), seen).size() == 1);
}

TEST_CASE("a slow page is steady between two of its answers") {
  const std::vector<drills::LoggedRequest> slow{{0, 4.5, true}, {6.5, 11, true}};
  CHECK(drills::is_steady(slow, 17.4));
  CHECK_FALSE(drills::is_steady(slow, 30));
}

TEST_CASE("a few requests that hang at a lost node are not a pause, and break no promise") {
  const auto hanging = [](int requests) {
    return drills::ApplicationSeen{drills::ClientSeen{200, requests, requests + 0.1, false, "", requests, 1}};
  };
  CHECK(drills::state_seen(hanging(3)) == State::works);
  CHECK(drills::state_seen(hanging(7)) == State::recovers);
  CHECK(drills::broken_promises(predicted(State::works), hanging(7)).empty());
  CHECK(drills::application_sentence(predicted(State::works), hanging(7)).ends_with("so short a pause."));
  CHECK(drills::broken_promises(predicted(State::works), hanging(8)).size() == 1);
  const drills::ApplicationSeen slow_page{drills::ClientSeen{9, 3, 26, false, "", 3, 7}};
  CHECK(drills::broken_promises(predicted(State::works), slow_page).size() == 1);
}

TEST_CASE("numbers are read as the clients of databases print them") {
  CHECK(drills::numbers_in(" n \n---\n  1\n2\r\n\"3\"\n(3 rows)\n4") == std::set<std::int64_t>{1, 2, 3, 4});
}

TEST_CASE("the clients decide what was seen, and without them the tasks") {
  CHECK(drills::state_seen(with_gap(0.4)) == State::works);
  CHECK(drills::state_seen(with_gap(24)) == State::recovers);
  CHECK(drills::state_seen(with_gap(0.2, true)) == State::stops);
  drills::ApplicationSeen writes_pause = with_gap(0.1);
  writes_pause.writer = {100, 40, 20, false, "", 40};
  CHECK(drills::state_seen(writes_pause) == State::recovers);
  CHECK(drills::longest_gap(writes_pause) == 20);
  CHECK(drills::state_seen({}) == State::works);
  CHECK(drills::state_seen({.interrupted = {"db"}}) == State::recovers);
  CHECK(drills::state_seen({.interrupted = {"db"}, .without_task = {"db"}}) == State::stops);
}

TEST_CASE("answers do not hide that a service has no task") {
  drills::ApplicationSeen seen = with_gap(0.1);
  seen.without_task = {"db"};
  CHECK(drills::application_sentence(predicted(State::stops), seen).starts_with("db had no task"));
  seen.redirected = true;
  CHECK(drills::state_seen(seen) == State::stops);
}

TEST_CASE("only what is worse than a promise breaks it") {
  const auto broken = [](State state, const drills::ApplicationSeen& seen) {
    return !drills::broken_promises(predicted(state), seen).empty();
  };
  CHECK(broken(State::recovers, with_gap(80, true)));
  CHECK(broken(State::works, with_gap(24)));
  CHECK_FALSE(broken(State::recovers, with_gap(0.1)));
  for (const State state : {State::unknown, State::may_stop, State::stops})
    CHECK_FALSE(broken(state, with_gap(80, true)));

  drills::ApplicationSeen slow_program = with_gap(200);
  slow_program.restarted_s = 20;
  CHECK_FALSE(broken(State::recovers, slow_program));
  slow_program.restarted_s = 120;
  CHECK(broken(State::recovers, slow_program));

  drills::ApplicationSeen loses = with_gap(0.1);
  loses.writes = {410, 3};
  CHECK(broken(State::works, loses));
}

TEST_CASE("an application that stops when its nodes return breaks a promise, and is named first") {
  drills::ApplicationSeen stays_down = with_gap(0.1);
  stays_down.came_back = false;
  CHECK(drills::broken_promises(predicted(State::works), stays_down).size() == 1);
  const drills::Drill unknown = predicted(State::unknown);
  CHECK(drills::broken_promises(unknown, stays_down).empty());
  CHECK(drills::weight_of(unknown, stays_down) > drills::weight_of(unknown, with_gap(80, true)));
}

TEST_CASE("the first sentence says what is gone") {
  drills::ApplicationSeen seen = with_gap(24.6);
  seen.writes = {300, 212, true};
  seen.moved_data = {"db"};
  CHECK(drills::application_sentence(predicted(State::may_stop), seen) ==
        "db came back empty: 212 of 212 writes from before its restart are gone. The application answered again after "
        "25 s, "
        "and 30 of 400 requests failed.");
  seen.writes = {300, 1};
  CHECK(drills::application_sentence(predicted(State::may_stop), seen)
            .starts_with("1 of 300 writes that the application acknowledged is gone."));
  seen.writes->lost.reset();
  CHECK(drills::application_sentence(predicted(State::stops), seen)
            .starts_with("db started on another node, without its data."));
  CHECK(drills::application_sentence(predicted(State::stops), seen).ends_with("so it is unknown whether any is gone."));
}

}  // namespace planner::test::application_verdict_test
