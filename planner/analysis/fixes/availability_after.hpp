#pragma once
// What the availability becomes if the user follows the advice.
#include <optional>
#include <set>

#include "planner/analysis/availability/availability.hpp"
#include "planner/analysis/distribution/advice.hpp"
#include "planner/analysis/fixes/fixes.hpp"

namespace planner::fixes {

struct AvailabilityAfter {
  availability::Availability availability;  // with all changes together
  std::set<PartId> replicated = {};         // counted as three members, of which two are needed, in different places
  std::set<PartId> on_storage = {};         // counted with their data on storage that never fails
};

/// Nullopt if there is no advice that could change the figure. The cluster must have a layout.
std::optional<AvailabilityAfter> availability_after(const Judged& judged, const Fixes& fixes,
                                                    const std::optional<distribution::Advice>& managers);

}  // namespace planner::fixes
