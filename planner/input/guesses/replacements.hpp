#pragma once
// Rewrites the few unknown keys whose right form no example shows. A test pastes each rewrite and checks its meaning.
#include <string>
#include <string_view>

#include "planner/input/layout/decode.hpp"

namespace planner::guesses {

/// Returns a sentence and, below it, the line to paste. Returns an empty string if the key has no rewrite. `table` has
/// the key, and `record` declares that table.
std::string replacement_for(const layout::Record& record, const toml::table& table, const layout::Item& unknown);

/// Returns the same for machines that are written as [nodes.NAME]. `path` is that of `nodes`, which has only tables.
std::string list_of_nodes(std::string_view path, const toml::table& nodes);

}  // namespace planner::guesses
