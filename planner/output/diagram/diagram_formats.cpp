#include "planner/output/diagram/diagram_formats.hpp"

namespace planner::diagram {

std::string draw(const Diagram& diagram, std::string_view format) {
  if (format == "svg") return draw_svg(diagram);
  return format == "dot" ? draw_dot(diagram).text() : draw_mermaid(diagram).text();
}

}  // namespace planner::diagram
