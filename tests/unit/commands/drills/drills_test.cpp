// Which drills a rehearsal selects, and that its predictions equal those of simulate.
#include "planner/commands/drills/drills.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/commands/drills/booted.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/engines.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::drills_test {
namespace {

drills::DrillsChosen choose(const model::Cluster& cluster, const drills::DrillsAsked& asked = {}) {
  return drills::choose_drills(cluster, *links::analyse_quorum(cluster), stackfile::make_stack(cluster), asked);
}

std::vector<std::string> titles(const drills::DrillsChosen& chosen) {
  std::vector<std::string> all;
  for (const drills::Drill& drill : chosen.drills) all.push_back(drill.title);
  return all;
}

std::vector<std::pair<int, int>> parted(const drills::Drill& drill) {
  std::vector<std::pair<int, int>> pairs;
  for (const auto& [a, b] : drill.parted) pairs.emplace_back(a.value(), b.value());
  return pairs;
}

model::Cluster read(const char* text) {
  layout::Reading reading = layout::read_cluster(text, "cluster.toml");
  REQUIRE(reading.cluster);
  return std::move(*reading.cluster);
}

}  // namespace

TEST_CASE("default drills: every group and region, the largest zones that may fail, and the first that may not") {
  const drills::DrillsChosen chosen = choose(documents_layout());
  CHECK(chosen.errors.empty());
  // By hand: every region has 3 of the 12 managers, every zone 1 or 2 (az-1 and az-3 alternate); the majority is 7.
  struct Expected {
    const char* title;
    std::size_t down;  // machines: a zone has 10 workers, 1 load balancer and its managers
    int left;
    bool kept;
  };
  const std::vector<Expected> expected{{"us fails", 50, 6, false},
                                       {"eu fails", 50, 6, false},
                                       {"us.west fails", 25, 9, true},
                                       {"us.east fails", 25, 9, true},
                                       {"eu.north fails", 25, 9, true},
                                       {"eu.south fails", 25, 9, true},
                                       {"us.west.az-3 + us.east.az-1 fail", 26, 8, true},
                                       {"eu.north.az-3 + eu.south.az-1 + us.east.az-1 fail", 39, 6, false}};
  REQUIRE(chosen.drills.size() == expected.size());
  for (std::size_t i = 0; i < expected.size(); ++i) {
    const drills::Drill& drill = chosen.drills[i];
    CAPTURE(expected[i].title);
    CHECK(drill.title == expected[i].title);
    CHECK(drill.down.size() == expected[i].down);
    CHECK(drill.managers == 12);
    CHECK(drill.majority == 7);
    CHECK(drill.left == expected[i].left);
    CHECK(drill.kept == expected[i].kept);
  }
}

TEST_CASE("a layout with one zone: drills for its managers") {
  const drills::DrillsChosen chosen = choose(test::layout({{"r.z", 3, 0, 1, 0}}));
  CHECK(titles(chosen) == std::vector<std::string>{"r-z-manager-1 fails", "r-z-manager-1 + r-z-manager-2 fail"});
  CHECK(chosen.drills[0].kept);
  CHECK_FALSE(chosen.drills[1].kept);
}

TEST_CASE("each option is a drill, a comma joins failures") {
  const drills::DrillsChosen chosen =
      choose(test::layout({{"r.a", 1, 0, 1, 0}, {"r.b", 1, 0, 1, 0}, {"r.c", 1, 0, 1, 0}}),
             {{"r.a", "r.a,r-b-manager-1"}, {"r.c"}, {"r.b:worker"}, {"r.a:r.b"}, {"zone"}});
  CHECK(chosen.errors.empty());
  CHECK(titles(chosen) == std::vector<std::string>{"r.a fails", "r.a + r-b-manager-1 fail", "r.c stops",
                                                   "r.a:r.b cut apart", "r.b:worker drained", "r.a fails", "r.b fails",
                                                   "r.c fails"});
  CHECK(chosen.drills[0].down == engines({0, 1}));
  CHECK(chosen.drills[1].down == engines({0, 1, 2}));
  CHECK(chosen.drills[4].drained == engines({3}));
  CHECK(chosen.drills[4].down.empty());
}

TEST_CASE("an unknown name is reported with its option") {
  const drills::DrillsChosen chosen =
      choose(test::layout({{"r.a", 3, 0, 0, 0}}), {{"x"}, {"y"}, {"z"}, {"q"}, {"planet"}});
  REQUIRE(chosen.errors.size() == 5);
  const auto has = [&](model::Asking asked, const char* value) {
    return std::ranges::count_if(chosen.errors, [&](const model::QuestionError& error) {
             return error.asked == asked && error.value == value;
           }) == 1;
  };
  CHECK(has(model::Asking::fail, "x"));
  CHECK(has(model::Asking::stop, "y"));
  CHECK(has(model::Asking::drain, "z"));
  CHECK(has(model::Asking::cut, "q"));
  CHECK(has(model::Asking::all, "planet"));
}

TEST_CASE("a cut separates each engine of one place from each of the other, and lists the sides") {
  const drills::DrillsChosen chosen =
      choose(test::layout({{"r.a", 2, 0, 0, 0}, {"r.b", 1, 0, 1, 0}}), {{}, {}, {}, {"r.a:r.b"}, {}});
  REQUIRE(chosen.drills.size() == 1);
  const drills::Drill& drill = chosen.drills.front();
  CHECK(parted(drill) == std::vector<std::pair<int, int>>{{0, 2}, {0, 3}, {1, 2}, {1, 3}});
  REQUIRE(drill.sides.size() == 2);
  CHECK(drill.sides[0].managers == engines({0, 1}));
  CHECK(drill.sides[0].kept);
  CHECK(drill.sides[1].engines == engines({2, 3}));
  CHECK_FALSE(drill.sides[1].kept);
}

TEST_CASE("a side whose engines do not all reach each other is marked: what is seen there depends on the leader") {
  const drills::DrillsChosen chosen =
      choose(test::layout({{"r.a", 1, 0, 0, 0}, {"r.b", 1, 0, 0, 0}, {"r.c", 1, 0, 0, 0}}),
             {{"r.a"}, {}, {}, {"r.a:r.b"}, {}});
  REQUIRE(chosen.drills.size() == 2);
  CHECK(chosen.drills[0].sides[0].meshed);
  REQUIRE(chosen.drills[1].sides.size() == 1);
  CHECK_FALSE(chosen.drills[1].sides[0].meshed);
}

TEST_CASE("losing a hub separates the places that it connects") {
  const model::Cluster cluster = read(R"(links = [{ from = "fra", to = ["a", "b"] }]
[fra.z]
managers = 1
[a.z]
managers = 1
[b.z]
managers = 1
)");
  const drills::DrillsChosen chosen = choose(cluster, {{"fra"}, {}, {}, {}, {}});
  REQUIRE(chosen.drills.size() == 1);
  CHECK(parted(chosen.drills[0]) == std::vector<std::pair<int, int>>{{1, 2}});
  CHECK(chosen.drills[0].sides.size() == 2);
  CHECK_FALSE(chosen.drills[0].kept);
}

}  // namespace planner::test::drills_test
