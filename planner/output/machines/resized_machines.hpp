#pragma once
// Compares the sizes of the machines of two plans.
#include <string>
#include <string_view>
#include <vector>

namespace planner::machines {

/// The machines that two texts of machines.auto.tfvars.json share, and for which `after` states other CPUs or another
/// memory. Empty if either is not such a text.
std::vector<std::string> resized_machines(std::string_view before, std::string_view after);

}  // namespace planner::machines
