#pragma once
// Answers a spec whose author guessed its form: an error about a key gets the example from the key's declaration.
#include <string_view>

#include "planner/input/layout/read_cluster.hpp"

namespace planner::guesses {

/// Returns the same as layout::read_cluster, except for the fixes of unknown keys and of values in the wrong form.
layout::Reading read_spec_with_advice(std::string_view text, std::string_view file, const model::FileLookup& read = {});

}  // namespace planner::guesses
