#pragma once
// The update policy of a service in the printed stack: the spec's own settings, and defaults for the rest.
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns true if both running and ending with exit code 0 are success. A port or a health check shows a server, which
/// must keep running whatever its restart policy is.
bool may_end_well(const model::Service& service);

/// One task at a time, monitored, the old task stopped first, as in Swarm itself. This needs no room for an extra task,
/// never runs a singleton twice, and evens out an uneven spread.
model::UpdatePolicy update_policy(const model::Service& service);

/// Rolls back as fast as one task at a time allows. If that fails too, a person must look.
model::UpdatePolicy rollback_policy(const model::Service& service);

/// Returns true if `disable: true` or the test NONE turns the health check off, including that of the image.
bool disables_health_check(const model::Service& service);

/// True if the service itself has a health check. One that is built into its image is not seen.
bool has_health_check(const model::Service& service);

/// The whole seconds, rounded up, that an update with this policy waits between two tasks; 0 if they are not known.
int delay_of(const std::optional<model::UpdatePolicy>& policy);

}  // namespace planner::stackfile
