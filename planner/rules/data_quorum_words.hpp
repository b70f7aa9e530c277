#pragma once
// Sentences about a loss that stops a data quorum.
#include <string>
#include <string_view>

#include "planner/rules/facts.hpp"

namespace planner::rules {

/// "losing eu.a stops etcd: 1 of its 3 members is left, and 2 are needed". `lost` is empty if it is stopped already.
std::string data_quorum_lost(const application::Part& part, std::string_view lost, int left, bool by_choice);

}  // namespace planner::rules
