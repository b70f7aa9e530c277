#pragma once
// Values for the variables in compose files.
#include <string>
#include <string_view>

#include "planner/base/model/input_files.hpp"

namespace planner::compose {

/// Adds the variables of `winning`, and the other variables of an env file. A value may use those before it, as in
/// Compose. Returns the error in the file, or an empty string. If an earlier file is absent, no default may take the
/// place of its values, so a line that uses a variable without a value is unresolved.
std::string add_variables(std::string_view text, text::VariableScope& values, const model::Variables& winning = {},
                          const std::string& name_of_file = {}, bool follows_absent_file = false);

/// Makes the reading of an env file a good one, if only its comments are not UTF-8.
void accept_comments_in_any_encoding(model::FileReading& reading);

}  // namespace planner::compose
