#include "planner/commands/pipeline/draw_diagram.hpp"

#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/diagram/diagram_formats.hpp"

namespace planner::pipeline {

DrawnDiagram draw_diagram(std::string_view text, std::string_view file, const std::vector<std::string>& fail,
                          std::string_view format, const model::InputFiles& inputs) {
  Opened opened = open_layout(text, file, inputs);
  if (!opened.cluster) return {false, std::move(opened.errors), {}, {}};
  if (!opened.compose.empty()) return {false, std::move(opened.compose), {}, {}};
  const model::Cluster& cluster = *opened.cluster;
  failure::FailureReading failure = failure::read_failure(cluster.topology, {fail, {}, {}});
  if (!failure.errors.empty()) return {true, {}, model::visible(std::move(failure.errors)), {}};
  std::optional<quorum::Quorum> quorum;
  if (fail.empty() && cluster.has_layout()) quorum = quorum::count_single_losses(cluster);
  stackfile::Stack stack = stackfile::make_stack(cluster);
  find_hazards(*opened.cluster, stack, inputs);
  application::Application parts = geodns::find_application(cluster, stack);
  const application::Verdict verdict = quorum ? application::find_verdict(cluster, parts) : application::Verdict();
  const diagram::Diagram drawn = diagram::make_diagram(cluster, quorum ? &*quorum : nullptr, parts, verdict, failure);
  return {true, {}, {}, diagram::draw(drawn, format)};
}

}  // namespace planner::pipeline
