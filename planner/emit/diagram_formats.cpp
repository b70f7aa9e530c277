#include "planner/emit/diagram_formats.hpp"

namespace planner::emit {

std::string draw(const diagram::Diagram& diagram, std::string_view format) {
  if (format == "svg") return draw_svg(diagram);
  return format == "dot" ? draw_dot(diagram).text() : draw_mermaid(diagram).text();
}

}  // namespace planner::emit
