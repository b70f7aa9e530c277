// Words what happens to a service that no node may run.
#pragma once

#include <string>

#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::rules {

/// Adds the consequence to `cause`. A global service has no task then, which is only a warning if it takes no requests,
/// and if it does not lack its nodes merely because they are drained.
text::Finding without_node(const model::Service& service, std::string cause, text::Finding finding,
                           bool are_drained = false);

}  // namespace planner::rules
