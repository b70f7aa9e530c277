#pragma once
// Reads the recipes into which `report --fix` has moved services of a stack. Without those services, the rest of the
// stack would seem to survive.
#include <vector>

#include "cli/files/input_files.hpp"
#include "planner/base/model/input_files.hpp"

namespace cli {

/// Returns the files that the `named` files of one stack lack. Throws if a moved service
/// cannot be found inside the folders of `bounds`.
std::vector<planner::model::GivenStack> read_recipe_files(std::vector<planner::model::GivenStack> named,
                                                          const Bounds& bounds);

}  // namespace cli
