#pragma once
// Declares four of the comparisons that `report --against` makes between an earlier report and the present one. They
// look at several services at once, unlike the one-by-one comparison in report_changes.cpp, which calls them. Each
// function is defined in the .cpp file of its name, and marks the changes that make things worse.
#include <vector>

#include "planner/output/comparison/report_changes.hpp"
#include "planner/output/comparison/report_pair.hpp"

namespace planner::comparison {

/// Finds the services that no longer mount the volume or the folder that has their data.
std::vector<ReportChange> mount_changes(const ReportPair& reports);

/// Finds the services whose placement has changed, so that they may not run on the node that has their data.
std::vector<ReportChange> node_changes(const ReportPair& reports);

/// Finds the conditions that are new, stricter or gone. A condition is something that must be true for the verdict of a
/// report to hold, such as "every node has the image of web".
std::vector<ReportChange> condition_changes(const ReportPair& reports);

/// Finds notable changes in the longest restart time of each service, and in the yearly downtime of the application.
std::vector<ReportChange> downtime_changes(const ReportPair& reports);

}  // namespace planner::comparison
