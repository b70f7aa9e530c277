#pragma once
// Finds the local data for which a stack stops. The rules volume-left-behind and data-on-each-host and the deploy all
// use this one answer.
#include <optional>

#include "planner/analysis/application/data_needs.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

struct LocalData {
  const model::Mount* mount = nullptr;
  stackfile::MountData data;  // Its reach follows the label swarmplan.data.
  /// Each task is meant to have a copy of its own, as a member of a quorum or through a template in the mount.
  bool is_per_task = false;
};

/// Returns the mount with the narrowest reach among those that certainly have local data. Returns nullopt if there is
/// none, or if the application can do without that data and it is not that of a product whose data must last.
std::optional<LocalData> local_data_of(const model::Service& service, const stackfile::DataPlaces& places,
                                       const application::DataNeed& need);

/// Without the evaluator's answer, no service counts as required, and any may be a member of a quorum.
application::DataNeed need_of(const NeedsOfStack& needs, const model::Service& service);

/// Asks the evaluator, also if `facts` do not have its results yet.
application::DataNeeds data_needs_of(const Facts& facts);

/// Returns true if the product, the volume or the folder suggests data that can be rebuilt.
bool looks_like_cache(const model::Service& service, const model::Mount& mount);

}  // namespace planner::rules
