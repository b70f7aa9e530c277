// Builds the record of what a plan deploys, from the judged stacks.
#pragma once

#include <string>
#include <vector>

#include "planner/base/model/artifact.hpp"
#include "planner/output/deployment/deploy_record.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::pipeline {

/// Returns a file that has services. It is private if it has a password.
model::Artifact file_of_services(std::string path, std::string content);

/// Also adds the stack files that the plan writes to `artifacts`. The paths for `read` begin at the spec.
deployment::DeployRecord record_deploy(const report::Report& report, const model::FileLookup& read,
                                       std::vector<model::Artifact>& artifacts);

}  // namespace planner::pipeline
