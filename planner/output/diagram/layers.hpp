#pragma once
// Computes the geometry of a PartGraph, the dependency graph whose boxes are services and other parts of an
// application. The boxes are arranged in rows, so that most arrows point down and no arrow crosses a box.
#include <compare>
#include <vector>

#include "planner/output/diagram/arrange.hpp"
#include "planner/output/diagram/part_graph.hpp"

namespace planner::diagram {

/// An arrow crosses a row vertically at `x`: it enters at the y coordinate `in` and leaves at `out`. In the rows where
/// the arrow starts and ends, `in` equals `out`.
struct RowCrossing {
  double x = 0, in = 0, out = 0;

  friend auto operator<=>(const RowCrossing&, const RowCrossing&) = default;
};

/// Holds the positions of all boxes and arrows, and the total size, in pixels.
struct Layers {
  /// The rectangles are in the order of PartGraph::boxes.
  std::vector<Box> boxes;
  /// Each arrow of PartGraph::arrows has its crossings here, from its tail to its head.
  std::vector<std::vector<RowCrossing>> arrows;
  double width = 0, height = 0;
};

/// Lays out the graph with its top left corner at (0, 0). Box i is `widths[i]` wide, and every box is `height` high.
/// The boxes of one row are together at most `max_width` wide, but arrows that cross the row add to that. The parts
/// that the application can work without get the last rows.
Layers arrange_layers(const PartGraph& graph, const std::vector<double>& widths, double height, double max_width);

}  // namespace planner::diagram
