#pragma once
// Says what a rehearsal of the user's own application deploys: its files, images and external objects, and its clients.
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/commands/pipeline/rehearse.hpp"
#include "planner/output/report/report.hpp"

namespace planner::pipeline {

/// Sets RehearsalPlan::application, and adds notes and errors. The plan must have its engines. `report` has the booted
/// cluster and its stack, and `inputs` has variables.
void describe_application(PlannedRehearsal& planned, const report::Report& report,
                          const application::Application& application, const ApplicationQuestion& question,
                          const model::InputFiles& inputs);

/// These services as the report calls them. Adds an error for each that the application does not have.
std::vector<std::string> services_to_update(PlannedRehearsal& planned, const std::vector<std::string>& names);

}  // namespace planner::pipeline
