#pragma once
// The formats of a diagram, each in its own file.
#include <string>
#include <string_view>

#include "planner/diagram/diagram.hpp"
#include "planner/emit/languages.hpp"

namespace planner::emit {

Xml draw_svg(const diagram::Diagram& diagram);
Mermaid draw_mermaid(const diagram::Diagram& diagram);
Dot draw_dot(const diagram::Diagram& diagram);

/// `format`: svg, mermaid, dot.
std::string draw(const diagram::Diagram& diagram, std::string_view format);

}  // namespace planner::emit
