#pragma once
// Declares four of the comparisons that `report --against` makes between an earlier report and the present one. A
// report's verdict says which failures an application on a Swarm survives. A ReportPair holds both parsed reports, with
// their services matched even if renamed. A ReportChange is one difference, with the old value, the new value and
// whether it makes things worse.
#include <vector>

#include "planner/commands/comparison/report_changes.hpp"
#include "planner/commands/comparison/report_pair.hpp"

namespace planner::comparison {

/// Finds the services that no longer mount the volume or the folder that has their data.
std::vector<ReportChange> mount_changes(const ReportPair& reports);

/// Finds the services whose placement has changed, so that a task might start on a node that lacks their data.
std::vector<ReportChange> node_changes(const ReportPair& reports);

/// Finds the conditions that are new, stricter or gone. A condition is something that must be true for the verdict of a
/// report to hold, such as "every node has the image of web".
std::vector<ReportChange> condition_changes(const ReportPair& reports);

/// Finds the services whose longest restart time has grown or shrunk by a factor of more than 1.5. Also reports the
/// application's yearly downtime if it has changed by more than both 1% and one minute, or if only one report has it.
std::vector<ReportChange> downtime_changes(const ReportPair& reports);

}  // namespace planner::comparison
