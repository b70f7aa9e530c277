#pragma once
// Draws who needs whom, for the SVG file and for the page.
#include <string>
#include <vector>

#include "planner/output/diagram/part_graph.hpp"
#include "planner/output/diagram/svg_sheet.hpp"

namespace planner::diagram {

/// Returns the box around it, which is about `width` wide at most. Each box is a group with the attributes data-parts
/// and data-fate, and the arrows to it. The script of the page changes data-fate, and the text of the class "fate".
Box draw_part_graph(Sheet& sheet, const PartGraph& graph, double x, double y, double width);

/// Sentences on what the arrows mean, then the notes of the graph.
std::vector<std::string> part_graph_legend(const PartGraph& graph);

/// In addition to drawing_style().
Xml part_graph_style();

}  // namespace planner::diagram
