// Prints the record of a plan as deploy.sh, which cannot read YAML, and as deploy.json for the next plan.
#pragma once

#include <string>
#include <string_view>

#include "planner/output/deployment/deploy_record.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::scripts {

inline constexpr std::string_view kDeployScript = "deploy.sh";

Shell emit_deploy_script(const report::Report& report, const deployment::DeployRecord& record);

/// The file also has the labels of the nodes. It has no digest of a value from the stack files that the plan writes.
std::string emit_record_json(const model::Cluster& cluster, const deployment::DeployRecord& record);

}  // namespace planner::scripts
