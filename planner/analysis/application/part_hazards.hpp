#pragma once
// What the findings of the rules do to the parts of the application.
#include <map>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"

namespace planner::application {

using HazardsByService = std::map<std::string, std::vector<model::Hazard>>;

/// Cluster::hazards, weighed by what else is known of each service.
HazardsByService hazards_by_service(const model::Cluster& cluster);

/// The one that decides the state of a service; null if all are conditions.
const model::Hazard* worst_hazard(const std::vector<model::Hazard>& hazards);

/// `group` has the tasks of the harmed service. `seen`: the input shows that they run, whatever the finding expects.
void apply_hazard(const model::Hazard& hazard, bool seen, Group& group, Part& part);

/// Adds those that are conditions to the part of their service.
void add_conditions(const std::vector<model::Hazard>& hazards, Part& part);

}  // namespace planner::application
