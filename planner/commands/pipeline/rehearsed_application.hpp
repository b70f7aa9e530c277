#pragma once
// Says what a rehearsal of the user's own application deploys: its files, images and external objects, and its clients.
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/commands/pipeline/rehearse.hpp"
#include "planner/output/report/report.hpp"

namespace planner::pipeline {

/// "manager-1, manager-2 and worker-1"
std::string names_of_engines(const drills::RehearsalPlan& plan);

/// The mounted paths that begin with ${PWD}, which is a way to write a relative one. `inputs` must have that variable.
std::set<std::string> paths_from_working_folder(std::string_view text, std::string_view file, model::InputFiles inputs);

/// Sets RehearsalPlan::application, and adds notes and errors. The plan must have its engines. `report` has the booted
/// cluster and its stack, and `inputs` has variables.
void describe_application(PlannedRehearsal& planned, const report::Report& report,
                          const application::Application& application, const ApplicationQuestion& question,
                          const model::InputFiles& inputs, const std::set<std::string>& also_copied);

/// These services as the report calls them. Adds an error for each that the application does not have.
std::vector<std::string> services_to_update(PlannedRehearsal& planned, const std::vector<std::string>& names);

}  // namespace planner::pipeline
