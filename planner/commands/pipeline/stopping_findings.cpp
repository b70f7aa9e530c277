#include "planner/commands/pipeline/stopping_findings.hpp"

namespace planner::pipeline {

std::vector<StoppingFinding> stopping_findings(const report::Report&, const model::InputFiles&) { return {}; }

}  // namespace planner::pipeline
