#pragma once
// Arranges the boxes of a part graph in rows, so that most arrows point down and none crosses a box.
#include <compare>
#include <vector>

#include "planner/output/diagram/arrange.hpp"
#include "planner/output/diagram/part_graph.hpp"

namespace planner::diagram {

/// Where an arrow passes a row: at `x`, from `in` to `out`. In the rows of its two ends these are equal.
struct Passage {
  double x = 0, in = 0, out = 0;

  friend auto operator<=>(const Passage&, const Passage&) = default;
};

struct Layers {
  std::vector<Box> boxes;
  std::vector<std::vector<Passage>> arrows;  // each from its start to its head
  double width = 0, height = 0;
};

/// `widths` are by box. The boxes of one row are together at most `most` wide; arrows that pass it add to that. The
/// boxes that stand apart have the last rows. The top left corner is at 0, 0.
Layers arrange_layers(const PartGraph& graph, const std::vector<double>& widths, double height, double most);

}  // namespace planner::diagram
