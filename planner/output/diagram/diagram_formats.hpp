#pragma once
// Renders a Diagram as SVG, Mermaid or Graphviz DOT. A Diagram describes a picture of a Swarm: its regions and zones
// with their nodes, which of them are down, and the dependencies between its services. Each format is implemented in
// its own file. Xml, Mermaid and Dot are strings that are escaped for their language.
#include <string>
#include <string_view>

#include "planner/output/diagram/diagram.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::diagram {

Xml draw_svg(const Diagram& diagram);
Mermaid draw_mermaid(const Diagram& diagram);
Dot draw_dot(const Diagram& diagram);

/// Renders the diagram in `format`, which must be "svg", "mermaid" or "dot".
inline std::string draw(const Diagram& diagram, std::string_view format) {
  if (format == "svg") return draw_svg(diagram);
  return format == "dot" ? draw_dot(diagram).text() : draw_mermaid(diagram).text();
}

}  // namespace planner::diagram
