#pragma once
// Normalizes the names of places (regions, zones and racks) that users have typed in node labels or tables. Names that
// differ only in spelling, such as "AZ-1" and "az1", must count as one place: as two, they would make the Swarm look
// more fault tolerant than it is.
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/live/places.hpp"

namespace planner::live {

/// Returns a key for comparing names. It is in lower case, and has no accents, no final period and no whitespace,
/// including no-break and invisible spaces.
std::string name_key(std::string_view name);

/// Returns the name_key() without leading zeros, and without hyphens and underscores unless they separate two numbers.
/// For example, "AZ-01" gives "az1", and "rack_1_02" gives "rack1-2".
std::string place_key(std::string_view name);

/// Returns whether the value only says that the place is not known: "#N/A", "?", "TBD", a ditto mark, a variable.
/// `level` is the kind of place that the value should name, such as Level::region, Level::zone or Level::rack. It
/// matters for "NA", which is a placeholder for a zone or rack, but otherwise means North America.
bool is_placeholder(std::string_view value, model::Level level);

/// Trims whitespace, including no-break and invisible spaces.
std::string without_blanks_around(std::string_view name);

/// Replaces all spellings of a place with the one that most nodes have. Each Location holds the place names of one
/// node.
void unify_spellings(std::vector<Location>& locations);

}  // namespace planner::live
