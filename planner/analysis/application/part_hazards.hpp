#pragma once
// Applies hazards to the model of the failure analysis, in which each service is a Part. A hazard is a lint finding
// which says that a service does not start, is not reachable, or does not recover after a failure. Hazard::harm calls
// these `start`, `reach` and `comeback`. Hazard::kind says whether the harm is `certain`, depends on what Swarm happens
// to do (`doubt`), or depends on a `condition`. A condition is a fact that the input does not show, such as "every node
// has the image". The report lists the conditions beside its guarantees.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/application.hpp"

namespace planner::application {

using HazardsByService = std::map<std::string, std::vector<model::Hazard>>;

/// Groups the hazards of `cluster`, the parsed and linted input, by the name of the service. Two cases are softened. A
/// `comeback` hazard other than a condition is dropped if the user has labelled the service's data as disposable. If a
/// service has clients inside the Swarm, a `reach` hazard becomes the condition "no client outside the Swarm has to
/// reach it", unless it breaks a proxy route that is in use.
HazardsByService hazards_by_service(const model::Cluster& cluster);

/// Returns the most severe hazard, which decides the state of the service. `certain` outranks `doubt`; within one kind,
/// `start` and `reach` outrank `comeback`. Returns null if all are only conditions.
const model::Hazard* worst_hazard(const std::vector<model::Hazard>& hazards);

/// Returns true if, because of the hazard, no task of its service counts as working. That is so for a `certain` harm to
/// `start` or `reach`. `hazard` comes from worst_hazard, and may be null. `seen` says that the input shows the tasks of
/// a running Swarm, in which case those tasks count and the result is false.
bool prevents_tasks(const model::Hazard* hazard, bool seen);

/// Records the hazard in `part`, the affected service, whose tasks `group` counts and locates. A `comeback` hazard adds
/// the condition that the user restores a lost task, if the service has several tasks or belongs to a replicated store.
/// Any other hazard sets the number of working tasks in `group` to 0 if prevents_tasks is true, and otherwise makes the
/// state of the part unknown. `seen` is as for prevents_tasks.
void apply_hazard(const model::Hazard& hazard, bool seen, Group& group, Part& part);

/// Adds the hazards that are only conditions to the conditions of `part`. Those on `comeback` are skipped for a service
/// that is pinned to its node and does not belong to a replicated store.
void add_conditions(const std::vector<model::Hazard>& hazards, Part& part);

/// Every guarantee that relies on restarting a service with max_attempts has this condition. The {} stands for the name
/// of the service.
inline constexpr std::string_view kAttemptsAreLeft = "earlier failures have not used up the restart attempts of {}";
/// This is the Condition::amount of kAttemptsAreLeft. When two reports are compared, a larger amount means a stricter
/// condition. The value ranks max_attempts between the restart conditions `on-failure` (milder) and `none` (stricter).
inline constexpr double kAmountOfAttempts = 1;

/// Adds the condition kAttemptsAreLeft to `part` if the service can move, and its restart policy has both max_attempts
/// and a window. No lint rule reports such a policy. Despite the window, the attempts that were used just before a task
/// started still count when its node is lost, however much later.
void add_attempts_in_window(const model::Service& service, Part& part);

/// Adds the condition that every node has the image, if the service can move and its image is not in a registry.
void add_local_image(const model::Service& service, Part& part);

}  // namespace planner::application
