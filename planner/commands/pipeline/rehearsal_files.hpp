#pragma once
// The files for the engines of a rehearsal: scripts, hosts, the stack and the objects that it needs.
#include "planner/commands/drills/rehearsal.hpp"
#include "planner/output/report/report.hpp"

namespace planner::pipeline {

/// `report` is that of the booted layout, with its cluster and stack; `plan` has its engines.
void add_rehearsal_files(drills::RehearsalPlan& plan, const report::Report& report);

}  // namespace planner::pipeline
