#pragma once
// Finds the form that a key takes for a value that says the same in another form. It never guesses a meaning.
#include <string>

#include "planner/input/layout/decode.hpp"

namespace planner::layout {

/// Returns the value as TOML, or an empty string: 80 for "80ms", ["a"] for "a", or { zone = 1 } for ["zone"].
std::string value_to_write(const Field& field, const toml::node& written);

}  // namespace planner::layout
