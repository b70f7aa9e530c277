#pragma once
// Finds the machines whose size changes between two runs of `swarmplan plan`. It compares two versions of
// machines.auto.tfvars.json, the generated file that lists the machines for OpenTofu or Terraform.
#include <string>
#include <string_view>
#include <vector>

namespace planner::machines {

/// Takes the old and the new contents of that file. Returns the sorted names of the machines that are in both, and for
/// which `after` states a different CPU count or memory size. The result is empty if either text is malformed.
std::vector<std::string> resized_machines(std::string_view before, std::string_view after);

}  // namespace planner::machines
