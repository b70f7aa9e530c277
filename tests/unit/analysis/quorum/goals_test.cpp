// Compares survival goals with every loss that they name.
#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "tests/support/layout.hpp"
#include "tests/support/brute_force.hpp"

namespace planner::test::goals_test {
namespace {

quorum::GoalQuorum judge(model::Cluster cluster, const std::vector<std::pair<std::string, int>>& losses) {
  cluster.goals.survive = {{losses, losses.size() > 1, {1, 1, 1}}};
  const auto quorum = links::analyse_quorum(cluster);
  REQUIRE(quorum);
  REQUIRE(quorum->goals.size() == 1);
  return quorum->goals.front();
}

// Managers left after the loss in the witness, which must not exceed the goal.
int left_after(const model::Cluster& cluster, const quorum::GoalQuorum& goal, std::map<std::string, int> allowed) {
  std::uint64_t lost = 0;
  std::uint64_t all = 0;
  for (const std::string& level : cluster.topology.levels)
    for (const auto& [id, bits] : brute_domains(cluster, level)) {
      all |= bits;
      if (std::find(goal.witness.begin(), goal.witness.end(), id) == goal.witness.end()) continue;
      lost |= bits;
      CHECK(--allowed[level] >= 0);
    }
  return __builtin_popcountll(all & ~lost);
}

void check_goal(const model::Cluster& cluster, const std::map<std::string, int>& losses, bool tree) {
  const quorum::GoalQuorum goal = judge(cluster, {losses.begin(), losses.end()});
  const int left = brute_goal(cluster, losses, false);
  const int managers = links::analyse_quorum(cluster)->managers;
  CHECK(goal.left == left);
  CHECK(goal.met == (left >= brute_majority(managers)));
  CHECK(goal.proved);
  CHECK(left_after(cluster, goal, losses) == left);
  if (tree) CHECK(brute_goal(cluster, losses, true) == left);
}

}  // namespace

TEST_CASE("goals of one level and joint goals equal brute force on trees") {
  std::mt19937 random(7);
  for (int i = 0; i < 60; ++i) {
    const model::Cluster cluster = random_layout(random, 12);
    std::map<std::string, int> losses;
    for (const std::string& level : cluster.topology.levels)
      if (any(random, 2) == 0) losses[level] = 1 + any(random, 2);
    if (!losses.empty()) check_goal(cluster, losses, true);
  }
}

TEST_CASE("goals equal brute force with domains that overlap") {
  std::mt19937 random(8);
  for (int i = 0; i < 60; ++i) {
    model::Cluster cluster = random_layout(random, 9);
    declare_at_random(cluster, random);
    std::map<std::string, int> losses;
    for (const std::string& level : cluster.topology.levels)
      if (any(random, 2) == 0) losses[level] = 1 + any(random, 2);
    if (!losses.empty()) check_goal(cluster, losses, false);
  }
}

TEST_CASE("any zone and any node outside it") {
  const model::Cluster cluster = layout({{"r.a", 3}, {"r.b", 2}, {"r.c", 2}});
  CHECK(judge(cluster, {{"zone", 1}}).met);
  const quorum::GoalQuorum goal = judge(cluster, {{"zone", 1}, {"node", 1}});
  CHECK_FALSE(goal.met);
  CHECK(goal.left == 3);
  CHECK(goal.witness == std::vector<std::string>{"r.a", "r-b-manager-1"});
}

TEST_CASE("a goal with more domains than exist means all of them") {
  const model::Cluster cluster = layout({{"r.a", 2}, {"r.b", 1}});
  const quorum::GoalQuorum zones = judge(cluster, {{"zone", 5}});
  CHECK_FALSE(zones.met);
  CHECK(zones.left == 0);
  CHECK(zones.witness == std::vector<std::string>{"r.a", "r.b"});
  CHECK(judge(cluster, {{"node", 9}}).left == 0);
  CHECK(judge(cluster, {{"rack", 1}}).met);
  CHECK(judge(cluster, {{"rack", 1}}).left == 3);
}

TEST_CASE("the largest region first is not always the worst case") {
  // b and a zone of a have all 19; a, the larger one, and a zone of b only 13
  const model::Cluster cluster = layout({{"a.x", 10}, {"b.x", 3}, {"b.y", 3}, {"b.z", 3}});
  const quorum::GoalQuorum goal = judge(cluster, {{"region", 1}, {"zone", 1}});
  CHECK(goal.left == 0);
  CHECK(goal.witness == std::vector<std::string>{"b", "a.x"});
}

}  // namespace planner::test::goals_test
