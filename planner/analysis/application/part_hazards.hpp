#pragma once
// What the findings of the rules do to the parts of the application.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/application.hpp"

namespace planner::application {

using HazardsByService = std::map<std::string, std::vector<model::Hazard>>;

/// Cluster::hazards, weighed by what else is known of each service.
HazardsByService hazards_by_service(const model::Cluster& cluster);

/// The one that decides the state of a service; null if all are conditions.
const model::Hazard* worst_hazard(const std::vector<model::Hazard>& hazards);

/// True if no task of its service counts as working. `hazard` may be null, and `seen` says that the input shows tasks.
bool prevents_tasks(const model::Hazard* hazard, bool seen);

/// `group` has the tasks of the harmed service. `seen`: the input shows that they run, whatever the finding expects.
void apply_hazard(const model::Hazard& hazard, bool seen, Group& group, Part& part);

/// Adds those that are conditions to the part of their service.
void add_conditions(const std::vector<model::Hazard>& hazards, Part& part);

/// The condition of every promise that needs a restart of a service with max_attempts.
inline constexpr std::string_view kAttemptsAreLeft = "earlier failures have not used up the restart attempts of {}";
/// Its Condition::amount. A limit of attempts demands more than the condition on-failure, and less than none.
inline constexpr double kAmountOfAttempts = 1;

/// A limit with a window has no finding, and yet that condition: the attempts that were used just before a task started
/// count when its node is lost, however much later.
void add_attempts_in_window(const model::Service& service, Part& part);

/// A task that moves needs its image on the new node.
void add_local_image(const model::Service& service, Part& part);

}  // namespace planner::application
