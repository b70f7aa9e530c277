#pragma once
// Arranges cards in frames and frames on a page so that nothing overlaps.
#include <vector>

namespace planner::diagram {

/// Pixels from the page's top left corner.
struct Box {
  double x = 0;
  double y = 0;
  double width = 0;
  double height = 0;

  double right() const { return x + width; }
  double bottom() const { return y + height; }
};

bool overlap(const Box& a, const Box& b);

/// A frame with the heights of its cards, which are all equally wide.
struct FrameSize {
  double head = 0;  // room for its title
  std::vector<double> cards;
};

struct Gaps {
  double card = 10;   // between cards, and between a card and its frame
  double frame = 14;  // between frames
};

struct Arranged {
  std::vector<Box> frames;
  std::vector<std::vector<Box>> cards;  // by frame
  double width = 0, height = 0;         // of all
};

/// Fills a page at most `width` wide, or one card wide: in rows of frames, in each of which the next card goes below
/// the shortest column. Of all limits on the columns of a frame, takes the one that gives the lowest page.
Arranged arrange(const std::vector<FrameSize>& frames, double card_width, double width, const Gaps& gaps = {});

}  // namespace planner::diagram
