// Holds what swarmplan predicts at distance against what engines did: measured.jsonl, which measure.py wrote.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "planner/analysis/links/change_times.hpp"
#include "planner/base/docker/timing.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::measured_test {
namespace {

using Json = nlohmann::json;

std::vector<Json> runs_of(const std::string& prefix) {
  std::istringstream lines(read_file(repository("tests/engines/distance/measured.jsonl")));
  std::vector<Json> runs;
  for (std::string line; std::getline(lines, line);)
    if (Json run = Json::parse(line); run.at("case").get<std::string>().starts_with(prefix))
      runs.push_back(std::move(run));
  REQUIRE_FALSE(runs.empty());
  return runs;
}

/// Of one manager in each of the zones r.z0, r.z1, …
links::Latency latency_of(const Json& rtt) {
  std::string zones = "[r]\n", cells = "[latency]\n";
  for (std::size_t a = 0; a < rtt.size(); ++a) {
    zones += fmt::format("z{} = {{ managers = 1 }}\n", a);
    for (std::size_t b = 0; b < a; ++b) cells += fmt::format("'r.z{}'.'r.z{}' = {}\n", a, b, rtt[a][b].dump());
  }
  return pipeline::assess(zones + cells, "r.toml").report.value().facts.latency.latency.value();
}

void check_median(const Json& series, double least, double most) {
  CHECK(series.at("median").get<double>() >= least);
  CHECK(series.at("median").get<double>() <= most);
}

}  // namespace

TEST_CASE("every median that engines showed is within the predicted range") {
  constexpr double kClient = 250;     // ms for the docker client to start
  int updates = 0, slow_updates = 0;  // a busy machine starts the client late
  CHECK(runs_of("random").size() >= 60);
  for (const char* prefix : {"random", "even", "uneven"})
    for (const Json& run : runs_of(prefix)) {
      INFO(run.dump());
      const double commit = latency_of(run.at("rtt")).leaders.at(0).commit_ms;
      if (commit >= docker::kFullQueueRttMs) continue;
      for (std::size_t asked = 0; asked < run.at("alone").size(); ++asked) {
        const links::ChangeTimes times = links::change_times(commit, run.at("rtt")[0][asked]);
        check_median(run.at("alone")[asked], times.best_ms, times.slow_ms);
        check_median(run.at("row")[asked], times.best_ms, times.in_a_row_ms.value());
        const double update = run.at("update")[asked].at("median");
        CHECK(update >= times.update_ms);
        ++updates;
        slow_updates += update > times.update_ms + commit + kClient ? 1 : 0;
      }
    }
  CHECK(100 * slow_updates < updates);
}

TEST_CASE("while a service rolls a change waits for at most two others") {
  for (const Json& run : runs_of("rolling")) {
    INFO(run.dump());
    const double commit = latency_of(run.at("rtt")).leaders.at(0).commit_ms;
    for (std::size_t asked = 0; asked < run.at("rolling").size(); ++asked) {
      const links::ChangeTimes times = links::change_times(commit, run.at("rtt")[0][asked]);
      check_median(run.at("rolling")[asked], times.best_ms,
                   docker::kChangesAheadWhileRolling * times.in_a_row_ms.value());
    }
  }
}

TEST_CASE("engines formed and elected within the predicted times") {
  int elections = 0;
  for (const char* prefix : {"random", "even", "uneven"})
    for (const Json& run : runs_of(prefix)) {
      INFO(run.dump());
      const links::Latency latency = latency_of(run.at("rtt"));
      if (!latency.form) continue;
      CHECK(run.at("formed_s").get<double>() >= latency.form->least);
      CHECK(run.at("formed_s").get<double>() <= latency.form->most);
      if (!run.contains("terms")) continue;
      ++elections;
      const int split_votes = run.at("terms").get<int>() - 1;
      CHECK(run.at("led_s").get<double>() >= latency.elect.value().least + split_votes * (docker::kElectionLeast - 1));
      CHECK(run.at("led_s").get<double>() <= latency.elect->most + split_votes * docker::kElectionMost);
    }
  CHECK(elections >= 75);
  CHECK_FALSE(latency_of({{0, 500, 500}, {500, 0, 500}, {500, 500, 0}}).form);
  CHECK_FALSE(latency_of({{0, 9}, {9, 0}}).elect);
}

TEST_CASE("one cut or flapping link of three is no partition: engines went on committing") {
  const std::string spec =
      "[a.z]\nmanagers = 1\n[b.z]\nmanagers = 1\n[c.z]\nmanagers = 1\n[[links]]\nbetween = ['a', 'b', 'c']\n";
  CHECK(pipeline::assess(spec, "r.toml").report.value().facts.partitions.value().found.link_cuts.smallest.value() > 1);
  for (const Json& run : runs_of("links-cut"))
    for (const Json& trouble : run.at("troubles")) {
      INFO(trouble.dump());
      CHECK(trouble.at("changes").at("refused").get<int>() == 0);
      for (const int engine : trouble.at("ever_down"))  // only at the ends of the link
        CHECK((engine % 3 == trouble.at("zones")[0][0] || engine % 3 == trouble.at("zones")[0][1]));
    }
}

TEST_CASE("operators wait least in the middle") {
  const links::Latency latency = latency_of({{0, 60, 140}, {60, 0, 100}, {140, 100, 0}});
  const links::Operator& first = latency.operators.at(0);
  CHECK(first.place == latency.leaders.at(1).place);
  CHECK(first.best_ms == 60);
  CHECK(first.typical_ms == doctest::Approx((120 + 60 + 200) / 3.0));
  CHECK(first.slow_ms == 300 + docker::kOwnWorkMs);
  CHECK(first.update_best_ms == 60);
  CHECK(first.update_mean_ms == doctest::Approx((220 + docker::kServiceUpdateCalls * 160) / 3));
  CHECK(first.update_worst_ms == 100 + docker::kServiceUpdateCalls * 100);
}

TEST_CASE("reports name the distances that hurt only after a loss, and the goal that a cut leaves unjudged") {
  const auto spec = [](int far) {
    return fmt::format(
        "[r]\na = {{ managers = 1 }}\nb = {{ managers = 1 }}\nc = {{ managers = 1 }}\n[goals]\ncommit_latency = '2s'\n"
        "[latency]\n'r.b' = {{ 'r.a' = 300, 'r.c' = 300 }}\n'r.a' = {{ 'r.c' = {} }}\n",
        far);
  };
  const auto too_far = [&](int far) {
    return std::ranges::count(pipeline::assess(spec(far), "r.toml").report.value().findings, "manager-too-far",
                              &text::Finding::rule);
  };
  CHECK(too_far(500) == 1);
  CHECK(too_far(499) == 0);
  pipeline::WhatIf question;
  const auto unjudged = [&] {
    return pipeline::simulate(spec(400), "r.toml", question, "text")
               .content.find("Not checked: the goal commit_latency") != std::string::npos;
  };
  CHECK_FALSE(unjudged());
  question.cut = {"r.a:r.b"};
  CHECK(unjudged());
}

TEST_CASE("after a partial cut engines mark Down whom simulate names for their leader") {
  std::string spec = "[r]\n";
  for (int zone = 0; zone < 3; ++zone) spec += fmt::format("z{} = {{ managers = 1, workers = 1 }}\n", zone);
  for (const Json& run : runs_of("links-cut"))
    for (const Json& trouble : run.at("troubles")) {
      if (!trouble.contains("loss") || trouble.at("down").is_null()) continue;
      INFO(trouble.dump());
      pipeline::WhatIf question;
      question.cut = {fmt::format("z{}:z{}", trouble.at("zones")[0][0].dump(), trouble.at("zones")[0][1].dump())};
      question.seeds = 1;
      const Json quorum = Json::parse(pipeline::simulate(spec, "r.toml", question, "json").content).at("quorum");
      Json down = Json::array();
      for (const Json& engine : trouble.at("down")) down.push_back(quorum.at("leaders").at(engine.get<std::size_t>()));
      CHECK(trouble.at("leaders").size() == 1);
      CHECK(quorum.at("by_leader").at(trouble.at("leaders").back().get<std::size_t>()).at("down").dump() ==
            down.dump());
    }
}

}  // namespace planner::test::measured_test
