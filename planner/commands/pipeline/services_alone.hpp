#pragma once
// This file builds the report for an input that lists services but no nodes, such as the output of `docker service ls`.
// Such an input cannot show which failures the Swarm survives, but it can show a current outage.
#include <optional>
#include <string_view>

#include "planner/commands/pipeline/plan.hpp"

namespace planner::pipeline {

/// Returns the report on `text`, the content of `file`, wrapped at `columns`. `emitter` names the output format:
/// "report-html", "report-markdown", or another name for plain text. Printed::content has the text to print. Returns
/// nullopt unless the text is such a list and a service in it is down or short of replicas. Also returns nullopt for
/// the format "report-json", whose fields describe the nodes.
std::optional<Printed> print_services_alone(std::string_view text, std::string_view file, std::string_view emitter,
                                            int columns);

}  // namespace planner::pipeline
