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
inline std::string draw(const Diagram& diagram, std::string_view format) {
  if (format == "svg") return draw_svg(diagram);
  return format == "dot" ? draw_dot(diagram).text() : draw_mermaid(diagram).text();
}

}  // namespace planner::diagram
