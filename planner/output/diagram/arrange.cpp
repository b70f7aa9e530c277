#include "planner/output/diagram/arrange.hpp"

#include <algorithm>

#include "planner/base/text/index.hpp"

namespace planner::diagram {
namespace {

struct Packing {
  double card_width = 0;
  double width = 0;
  Gaps gaps;

  Box frame(const FrameSize& size, int columns, std::vector<Box>& cards) const;
  Arranged page(const std::vector<FrameSize>& frames, int most_columns) const;
};

/// Places the cards of a frame whose corner is 0, 0.
Box Packing::frame(const FrameSize& size, int columns, std::vector<Box>& cards) const {
  std::vector<double> bottoms(at(columns), size.head + gaps.card);
  for (const double height : size.cards) {
    const auto shortest = std::ranges::min_element(bottoms);
    cards.push_back({gaps.card + static_cast<double>(shortest - bottoms.begin()) * (card_width + gaps.card), *shortest,
                     card_width, height});
    *shortest += height + gaps.card;
  }
  return {0, 0, gaps.card + columns * (card_width + gaps.card), std::ranges::max(bottoms)};
}

Arranged Packing::page(const std::vector<FrameSize>& frames, int most_columns) const {
  Arranged page;
  double x = 0, y = 0, bottom = 0;
  std::size_t row = 0;        // its first frame
  const auto end_row = [&] {  // its frames end together
    for (; row < page.frames.size(); ++row) page.frames[row].height = bottom - page.frames[row].y;
  };
  for (const FrameSize& size : frames) {
    std::vector<Box> cards;
    Box box = frame(size, std::clamp(static_cast<int>(size.cards.size()), 1, most_columns), cards);
    if (x > 0 && x + box.width > width) {
      end_row();
      x = 0;
      y = bottom + gaps.frame;
    }
    box.x = x;
    box.y = y;
    for (Box& card : cards) {
      card.x += x;
      card.y += y;
    }
    x += box.width + gaps.frame;
    bottom = std::max(bottom, box.bottom());
    page.width = std::max(page.width, box.right());
    page.frames.push_back(box);
    page.cards.push_back(std::move(cards));
  }
  end_row();
  page.height = bottom;
  return page;
}

}  // namespace

bool overlap(const Box& a, const Box& b) {
  return a.x < b.right() && b.x < a.right() && a.y < b.bottom() && b.y < a.bottom();
}

Arranged arrange(const std::vector<FrameSize>& frames, double card_width, double width, const Gaps& gaps) {
  const Packing packing{card_width, width, gaps};
  const int columns = std::max(1, static_cast<int>((width - gaps.card) / (card_width + gaps.card)));
  Arranged best = packing.page(frames, columns);
  for (int fewer = columns - 1; fewer > 0; --fewer)
    if (Arranged page = packing.page(frames, fewer); page.height < best.height) best = std::move(page);
  return best;
}

}  // namespace planner::diagram
