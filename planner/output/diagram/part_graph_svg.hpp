#pragma once
// Draws the dependency graph of an application as SVG, for the diagram file and for the HTML report. Each box of the
// graph shows one or more parts (services, databases and so on) and whether they still work after a failure.
#include <string>
#include <vector>

#include "planner/output/diagram/part_graph.hpp"
#include "planner/output/diagram/svg_sheet.hpp"

namespace planner::diagram {

/// Draws the graph on `sheet`, the SVG text that is being built, with its top left corner at (x, y), and returns its
/// bounding box, which is at most about `width` wide. Each box and its incoming arrows form an SVG group with the
/// attributes data-parts (the indices of its parts) and data-fate (their state, such as "stops"). The script of the
/// HTML report updates data-fate and the text element of the class "fate".
Box draw_part_graph(Sheet& sheet, const PartGraph& graph, double x, double y, double width);

/// Returns sentences that explain the arrows, followed by the graph's notes on merged boxes and omitted arrows.
std::vector<std::string> part_graph_legend(const PartGraph& graph);

/// Returns the CSS that the graph needs in addition to drawing_style(), the common style sheet of all diagrams. Xml is
/// a string that can be embedded in the SVG as it is.
Xml part_graph_style();

}  // namespace planner::diagram
