#pragma once
// The comparisons that need more than one part of each report. Each is defined in the file of its name.
#include <vector>

#include "planner/output/comparison/report_changes.hpp"
#include "planner/output/comparison/report_pair.hpp"

namespace planner::comparison {

/// Services that no longer mount the volume or the folder that has their data.
std::vector<ReportChange> mount_changes(const ReportPair& reports);

/// Services that may no longer run on the node that has their data.
std::vector<ReportChange> node_changes(const ReportPair& reports);

/// Conditions that demand more than before, and those that are gone.
std::vector<ReportChange> condition_changes(const ReportPair& reports);

/// The bounds on restarts, and the downtime of the application.
std::vector<ReportChange> downtime_changes(const ReportPair& reports);

}  // namespace planner::comparison
