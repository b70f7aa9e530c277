// Does a goal cover this loss? Tries every combination of domains that the goal allows.
#include "planner/analysis/failure/promise.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/failure/simulation.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/brute_reach.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/random_spec.hpp"

namespace planner::test::promise_test {
namespace {

/// Returns whether some combination contains every manager that is down and, with links, every zone that is down.
bool spoken_of(const model::Cluster& cluster, const model::SurvivalGoal& goal, const Down& down) {
  bool found = false;
  for_each_loss(cluster, goal, {}, [&](const Down& choice) {
    bool covers = cluster.links.empty() || std::ranges::includes(choice.zones, down.zones);
    for (const model::NodeIndex manager : all_managers(cluster))
      covers = covers && (!down.nodes.contains(manager) || choice.nodes.contains(manager));
    found = found || covers;
  });
  return found;
}

struct Asked {
  failure::FailureQuestion question;
  Down down;
  std::string options;
};

/// Up to four domains or hosts fail; some may be inside another or outside the Swarm.
Asked ask(std::mt19937& random, const model::Cluster& cluster) {
  Asked asked;
  const model::Topology& topology = cluster.topology;
  for (int times = 1 + draw(random, 4); times > 0; --times) {
    if (draw(random, 4) == 0) {
      const model::NodeIndex node(draw(random, static_cast<int>(topology.nodes.size())));
      asked.down.nodes.insert(node);
      asked.question.fail.push_back(topology.nodes[node].id);
    } else {
      const model::FailureDomain& domain =
          topology.domains[model::DomainIndex(draw(random, static_cast<int>(topology.domains.size())))];
      take_domain(cluster, domain, asked.down);
      asked.question.fail.push_back(domain.id);
    }
    asked.options += asked.question.fail.back() + " ";
  }
  return asked;
}

struct Seen {
  int broken = 0, lost_and_met = 0;
};

Seen check_random(unsigned seed, int rounds, const SpecWish& wish) {
  std::mt19937 random(seed);
  Seen seen;
  for (int round = 0; round < rounds; ++round) {
    const RandomSpec spec = random_spec(random, wish);
    const Asked asked = ask(random, spec.cluster);
    CAPTURE(spec.text);
    CAPTURE(asked.options);
    const failure::FailureReading reading = failure::read_failure(spec.cluster.topology, asked.question);
    REQUIRE(reading.errors.empty());
    const failure::Simulation found = failure::simulate_failure(spec.cluster, asked.question, reading.failure);
    const bool kept =
        heaviest_side(spec.cluster, asked.down) >= half_and_one(static_cast<int>(all_managers(spec.cluster).size()));
    const std::vector<model::SurvivalGoal>& goals = spec.cluster.goals.survive;
    REQUIRE(found.goals.size() == goals.size());
    for (std::size_t i = 0; i < goals.size(); ++i) {
      CAPTURE(found.goals[i].goal);
      CHECK(found.goals[i].goal == (goals[i].together ? "survive_together" : "survive." + goals[i].losses[0].first));
      CHECK(found.goals[i].met == (kept || !spoken_of(spec.cluster, goals[i], asked.down)));
      CHECK(found.goals[i].why.empty() == found.goals[i].met);
      seen.broken += found.goals[i].met ? 0 : 1;
      seen.lost_and_met += !kept && found.goals[i].met ? 1 : 0;
    }
  }
  return seen;
}

}  // namespace

TEST_CASE("a goal is met unless it covers the loss, without links") {
  const Seen seen = check_random(61, 400,
                                 {.groups = true,
                                  .racks = true,
                                  .edges = true,
                                  .domains = true,
                                  .goals = true,
                                  .most_managers = 6,
                                  .most_regions = 3});
  CHECK(seen.broken > 30);
  CHECK(seen.lost_and_met > 30);
}

TEST_CASE("a goal is met unless it covers the loss, with links") {
  const Seen seen = check_random(
      62, 400,
      {.hub = true, .links = true, .whole_domains = true, .workers = false, .goals = true, .most_managers = 6});
  CHECK(seen.broken > 30);
  CHECK(seen.lost_and_met > 30);
}

TEST_CASE("a goal is met unless it covers the loss, with links, groups, racks and edges") {
  const Seen seen = check_random(63, 400,
                                 {.hub = true,
                                  .links = true,
                                  .groups = true,
                                  .racks = true,
                                  .edges = true,
                                  .workers = false,
                                  .goals = true,
                                  .most_managers = 6});
  CHECK(seen.broken > 30);
  CHECK(seen.lost_and_met > 30);
}

TEST_CASE("a cut breaks no survival goal") {
  std::mt19937 random(64);
  int lost = 0;
  for (int round = 0; round < test::cases(200); ++round) {
    const RandomSpec spec = random_spec(random, {.groups = true, .goals = true});
    const auto places = static_cast<int>(spec.cluster.topology.places.size());
    failure::FailureQuestion question;
    for (int times = 0; times < 4; ++times) {
      const model::PlaceIndex a(draw(random, places)), b(draw(random, places));
      if (!lies_in(spec.cluster, a, b) && !lies_in(spec.cluster, b, a))
        question.cut.push_back(spec.cluster.topology.places[a].id + ":" + spec.cluster.topology.places[b].id);
    }
    const failure::FailureReading reading = failure::read_failure(spec.cluster.topology, question);
    REQUIRE(reading.errors.empty());
    const failure::Simulation found = failure::simulate_failure(spec.cluster, question, reading.failure);
    lost += found.quorum->kept ? 0 : 1;
    for (const failure::GoalAfter& goal : found.goals) CHECK(goal.met);
    CHECK(found.holds() == found.quorum->kept);
  }
  CHECK(lost > 5);
}

TEST_CASE("at its limit of steps, a goal counts as covering the loss") {
  const layout::Reading reading = layout::read_cluster(
      "[goals]\nsurvive = { zone = 1 }\n[r]\na = { managers = 1 }\nb = { managers = 2 }\n", "steps.toml");
  REQUIRE(reading.cluster);
  const std::vector<model::NodeIndex> all = {model::NodeIndex(0), model::NodeIndex(1), model::NodeIndex(2)};
  const model::SurvivalGoal& goal = reading.cluster->goals.survive[0];
  CHECK_FALSE(failure::promised(reading.cluster->topology, goal, all, {}));
  CHECK(failure::promised(reading.cluster->topology, goal, all, {}, 0));
  CHECK(failure::promised(reading.cluster->topology, goal,
                          std::vector<model::NodeIndex>{model::NodeIndex(1), model::NodeIndex(2)}, {}));
  CHECK(failure::promised(reading.cluster->topology, goal, {}, {}));
}

}  // namespace planner::test::promise_test
