#pragma once
// Builds the section "Before you deploy", which `report --fix` prints after it has edited the user's files. Its
// numbered steps say what the user still has to do, such as labelling nodes, copying data and deploying. Warnings about
// data loss come first.
#include "planner/output/report/fix_record.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {

/// Returns the section's title, paragraphs and commands. `facts` holds the nodes and services of the files after the
/// edit, with their analysis, and `record` lists what `--fix` has changed.
Section before_deploy_section(const rules::Facts& facts, const FixRecord& record);

}  // namespace planner::report
