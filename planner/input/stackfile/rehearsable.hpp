#pragma once
// Decides which services can run with the placeholder image.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns why a rehearsal skips the service: it needs its own image, or a file of a real host. Empty if it can run.
std::string cannot_be_rehearsed(const model::Service& service);

/// Names of variables that deploy requires; sorted.
std::vector<std::string> variables_required(std::string_view stack);

/// Replaces variables as deploy does.
std::string image_of(const model::Service& service, const model::Variables& variables);

}  // namespace planner::stackfile
