#include "planner/output/diagram/arrange.hpp"

#include <doctest/doctest.h>

#include <random>

namespace planner::test::arrange_test {

using diagram::Box;

namespace {

bool inside(const Box& inner, const Box& outer) {
  return inner.x >= outer.x && inner.y >= outer.y && inner.right() <= outer.right() && inner.bottom() <= outer.bottom();
}

int overlaps(const std::vector<Box>& boxes) {
  int found = 0;
  for (std::size_t i = 0; i < boxes.size(); ++i)
    for (std::size_t k = 0; k < i; ++k) found += diagram::overlap(boxes[i], boxes[k]);
  return found;
}

}  // namespace

TEST_CASE("boxes that touch do not overlap") {
  CHECK_FALSE(diagram::overlap({0, 0, 10, 10}, {10, 0, 10, 10}));
  CHECK_FALSE(diagram::overlap({0, 0, 10, 10}, {0, 10, 10, 10}));
  CHECK(diagram::overlap({0, 0, 10, 10}, {9, 9, 10, 10}));
  CHECK(diagram::overlap({0, 0, 10, 10}, {2, 2, 1, 1}));
}

TEST_CASE("two frames of two cards fit on one row of four") {
  const diagram::Arranged page = diagram::arrange({{20, {50, 50}}, {20, {50, 60}}}, 200, 1000);
  CHECK(page.frames[0].y == page.frames[1].y);
  CHECK(page.cards[1][0].y == page.cards[0][1].y);
  CHECK(page.height == 20 + 10 + 60 + 10);
  CHECK(page.width == 2 * (2 * 210 + 10) + 14);
}

TEST_CASE("random pages: cards are inside their frame, frames inside the page, nothing overlaps") {
  std::mt19937 random(5);
  const auto below = [&](int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); };
  for (int round = 0; round < 500; ++round) {
    std::vector<diagram::FrameSize> frames(static_cast<std::size_t>(1 + below(12)));
    for (diagram::FrameSize& frame : frames) {
      frame.head = below(40);
      for (int cards = below(30); cards > 0; --cards) frame.cards.push_back(20 + below(200));
    }
    const double card = 100 + below(250), width = card + 20 + below(1200);
    const diagram::Arranged page = diagram::arrange(frames, card, width);
    CHECK(page.width <= width);
    CHECK(overlaps(page.frames) == 0);
    for (std::size_t i = 0; i < frames.size(); ++i) {
      CHECK(inside(page.frames[i], {0, 0, page.width, page.height}));
      CHECK(overlaps(page.cards[i]) == 0);
      REQUIRE(page.cards[i].size() == frames[i].cards.size());
      for (std::size_t k = 0; k < frames[i].cards.size(); ++k) {
        CHECK(page.cards[i][k].height == frames[i].cards[k]);
        CHECK(inside(page.cards[i][k], page.frames[i]));
        CHECK(page.cards[i][k].y >= page.frames[i].y + frames[i].head);
      }
    }
  }
}

}  // namespace planner::test::arrange_test
