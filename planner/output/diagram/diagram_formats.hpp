#pragma once
// The formats of a diagram, each in its own file.
#include <string>
#include <string_view>

#include "planner/output/diagram/diagram.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::diagram {

Xml draw_svg(const Diagram& diagram);
Mermaid draw_mermaid(const Diagram& diagram);
Dot draw_dot(const Diagram& diagram);

/// `format`: svg, mermaid, dot.
std::string draw(const Diagram& diagram, std::string_view format);

}  // namespace planner::diagram
