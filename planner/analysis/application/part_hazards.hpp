#pragma once
// Applies hazards to the model of the failure analysis, in which each service is a Part. A hazard is a lint finding
// which says that a service does not start, is not reachable, or does not recover after a failure. Its harm is certain,
// or uncertain, or depends on a condition: a fact outside the input, which the report lists beside its guarantees.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/application.hpp"

namespace planner::application {

using HazardsByService = std::map<std::string, std::vector<model::Hazard>>;

/// Groups the hazards of `cluster`, the parsed and linted input, by the name of the service. Drops the hazards to the
/// recovery of disposable data, and reduces unreachability from outside to a condition if the service has clients
/// inside the Swarm.
HazardsByService hazards_by_service(const model::Cluster& cluster);

/// Returns the most severe hazard, which decides the state of the service. Returns null if all are only conditions.
const model::Hazard* worst_hazard(const std::vector<model::Hazard>& hazards);

/// Returns true if, because of the hazard, no task of its service counts as working. `hazard` may be null. `seen` says
/// that the input shows the tasks of a running Swarm, which overrides the finding.
bool prevents_tasks(const model::Hazard* hazard, bool seen);

/// Records the hazard in `part`, the affected service, whose tasks `group` counts and locates. Depending on the harm,
/// it adds a condition, sets the number of working tasks in `group` to 0, or makes the state of the part unknown.
/// `seen` is as for prevents_tasks.
void apply_hazard(const model::Hazard& hazard, bool seen, Group& group, Part& part);

/// Adds the hazards that are only conditions to the conditions of `part`.
void add_conditions(const std::vector<model::Hazard>& hazards, Part& part);

/// Every guarantee that relies on restarting a service with max_attempts has this condition.
inline constexpr std::string_view kAttemptsAreLeft = "earlier failures have not used up the restart attempts of {}";
/// This Condition::amount ranks that condition when two reports are compared. A limit of attempts is more restrictive
/// than the restart condition `on-failure`, and less restrictive than `none`.
inline constexpr double kAmountOfAttempts = 1;

/// Adds kAttemptsAreLeft for a restart policy with both max_attempts and a window, which has no lint finding. The
/// attempts that were used just before a task started still count when its node is lost, however much later.
void add_attempts_in_window(const model::Service& service, Part& part);

/// Adds the condition that every node has the image, if the service can move and its image is not in a registry.
void add_local_image(const model::Service& service, Part& part);

}  // namespace planner::application
