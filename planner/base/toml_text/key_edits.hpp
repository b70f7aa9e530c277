#pragma once
// Makes the text edits that set and remove keys in a TOML file, whether its tables are written as headers, dotted keys
// or inline tables. A KeyChange has the path of a key, and says whether to set it, append to its list, or remove it.
#include <span>
#include <string>
#include <string_view>

#include "planner/base/toml_text/change_toml.hpp"

namespace planner::toml_text {

/// Returns the edited text. `toml` must come from text::framed(), which puts a line break before the first line. No two
/// changes may have the same path, and their values must be valid TOML. The caller must parse the result to check that
/// it means what was intended.
std::string edit_keys(std::string_view toml, std::span<const KeyChange> changes);

}  // namespace planner::toml_text
