// These tests check that the evaluator's shortcuts give the same answers as a full evaluation.
#include "planner/analysis/application/touched_parts.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <random>
#include <tuple>

#include "planner/commands/pipeline/assess.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/analysis/application/busy_application.hpp"

namespace planner::test::touched_parts_test {
namespace {

auto all_of(const application::Outcome& outcome) {
  return std::tuple(outcome.state, outcome.cause, outcome.left, outcome.left_at_best, outcome.seconds);
}

/// Calls `check` with the parts of random applications that are valid, and their nodes.
template <class Check>
void for_random_applications(const Check& check) {
  for (int seed = 1; seed <= cases(100); ++seed) {
    const BusyApplication drawn = draw_busy_application(static_cast<std::uint64_t>(seed));
    INFO(drawn.spec, drawn.stack);
    const std::vector<text::SourceFile> files{{"stack.yml", drawn.stack}};
    const pipeline::Ask ask{.depth = pipeline::Depth::findings, .within = 1};
    const pipeline::Assessed assessed = pipeline::assess(drawn.spec, "cluster.toml", input_files_of(files), ask);
    if (assessed.report) check(assessed.report->facts.application, assessed.report->facts.cluster.topology);
  }
}

}  // namespace

TEST_CASE("a part that a loss does not touch has the outcome that it has without a loss") {
  std::mt19937 random(1);
  int untouched = 0;
  for_random_applications([&](const application::Application& all, const model::Topology& topology) {
    application::TouchedParts parts;
    for (const application::Part& part : all.parts) parts.add(all, part);
    for (int round = 0; round < 10; ++round) {
      std::vector<application::Losable> lost;
      for (const model::NodeIndex node : topology.nodes.indices())
        if (random() % 4 == 0) lost.push_back({std::nullopt, application::host_of(node)});
      const application::HostLoss loss = application::loss_of(all, lost);
      const std::vector<std::size_t> touched = parts.by(loss);
      for (std::size_t i = 0; i < all.parts.size(); ++i) {
        if (std::ranges::binary_search(touched, i)) continue;
        ++untouched;
        const application::Part& part = all.parts[i];
        CHECK_MESSAGE(all_of(outcome_of(all, part, loss)) == all_of(outcome_of(all, part, {})), part.id);
      }
    }
  });
  CHECK(untouched > 500);
}

TEST_CASE("the worst loss of any one node is the worst of the losses of each node") {
  int weak = 0;
  for_random_applications([&](const application::Application& all, const model::Topology& topology) {
    for (const application::Part& part : all.parts) {
      application::State worst = application::State::works;
      for (const application::HostIndex host : all.hosts.indices())
        if (all.hosts[host].machine)
          worst = std::max(worst, outcome_of(all, part, loss_of(all, application::Losable{std::nullopt, host})).state);
      weak += worst > application::State::recovers ? 1 : 0;
      CHECK_MESSAGE(outcome_of_any(all, topology, part, {{"node", 1}}).worst.promised() ==
                        (worst <= application::State::recovers),
                    part.id);
    }
  });
  CHECK(weak > 50);
}

}  // namespace planner::test::touched_parts_test
