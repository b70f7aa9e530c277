#include "planner/emit/diagram_formats.hpp"

#include "planner/emit/emitter.hpp"

namespace planner::emit {
namespace {

diagram::Diagram diagram_of(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  return diagram::make_diagram(facts.cluster, facts.quorum ? &*facts.quorum : nullptr);
}

}  // namespace

std::string draw(const diagram::Diagram& diagram, std::string_view format) {
  if (format == "svg") return draw_svg(diagram);
  return format == "dot" ? draw_dot(diagram).text() : draw_mermaid(diagram).text();
}

Xml emit_diagram_svg(const report::Report& report) { return draw_svg(diagram_of(report)); }

Mermaid emit_diagram_mermaid(const report::Report& report) { return draw_mermaid(diagram_of(report)); }

}  // namespace planner::emit
