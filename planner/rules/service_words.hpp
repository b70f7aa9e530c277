#pragma once
// What a service passes to its program.
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::rules {

/// Arguments and variables in lower case, each as "--a.b=c" or "a_b=c".
std::vector<std::string> words_of(const model::Service& service);

}  // namespace planner::rules
