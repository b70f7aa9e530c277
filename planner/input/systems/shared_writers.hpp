#pragma once
// Recognises the folders that several tasks of a service can safely write to at the same time, for example on shared
// storage.
#include "planner/base/model/service.hpp"

namespace planner::systems {

/// Returns true if the mount's target is named like a web application's folder of uploads or assets. Such files are
/// written once, each under a name of its own.
bool holds_uploads(const model::Mount& mount);

}  // namespace planner::systems
