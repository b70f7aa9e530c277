#include "planner/output/diagram/labels.hpp"

#include <doctest/doctest.h>

#include <random>

namespace planner::test::labels_test {

using diagram::Box;
using diagram::Label;

namespace {

constexpr Box kPage{10, 20, 400, 200};

}  // namespace

TEST_CASE("a label is next to its point, on the other side at the border of the page") {
  const auto boxes =
      diagram::place_labels(std::vector<Label>{{{{100, 100}}, 50, 12, 0}, {{{400, 50}}, 50, 12, 0}}, kPage, {});
  REQUIRE(boxes[0]);
  CHECK(boxes[0]->x > 100);
  CHECK(boxes[0]->y + 6 == 100);
  REQUIRE(boxes[1]);
  CHECK(boxes[1]->right() < 400);
}

TEST_CASE("a label moves away from what is taken, as far as its reach") {
  const std::vector<Box> taken{{60, 60, 80, 80}};
  const Label near{{{100, 100}}, 50, 12, 0}, far{{{100, 100}}, 50, 12, 100};
  CHECK_FALSE(diagram::place_labels(std::vector{near}, kPage, taken)[0]);
  const auto boxes = diagram::place_labels(std::vector{far}, kPage, taken);
  REQUIRE(boxes[0]);
  CHECK_FALSE(diagram::overlap(*boxes[0], taken[0]));
}

TEST_CASE("random labels never overlap, and stay on the page") {
  std::mt19937 random(3);
  const auto below = [&](int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); };
  std::size_t placed = 0;
  for (int round = 0; round < 100; ++round) {
    std::vector<Label> labels;
    for (int i = 0; i < 40; ++i) labels.push_back({{{10.0 + below(400), 20.0 + below(200)}}, 20.0 + below(60), 12, 60});
    std::vector<Box> seen{{50, 50, 100, 30}};
    for (const std::optional<Box>& box : diagram::place_labels(labels, kPage, seen)) {
      if (!box) continue;
      ++placed;
      CHECK(
          (box->x >= kPage.x && box->y >= kPage.y && box->right() <= kPage.right() && box->bottom() <= kPage.bottom()));
      for (const Box& other : seen) CHECK_FALSE(diagram::overlap(*box, other));
      seen.push_back(*box);
    }
  }
  CHECK(placed > 3000);
}

}  // namespace planner::test::labels_test
