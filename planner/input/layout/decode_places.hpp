#pragma once
// Reads places: all tables that are not sections. Distinguishes them from misspelt keys.
#include "planner/input/layout/decode.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

/// Returns whether the table, or a table in it, has a role key.
bool yields_role(const toml::table& table);

/// Returns whether the table, or a table in it, has an attribute of a place.
bool yields_attribute(const toml::table& table);

/// Reports misspelt role keys in a table without any role. Returns false if there are none.
bool report_misspelt_role(Decoder& decoder, const Item& place, const Path& path);

/// Reports sibling places that differ only in case: constraints ignore case, spreads do not.
void check_case(Decoder& decoder, const std::vector<PlaceSpec>& siblings, const Path& path);

/// Reads a place and all places in it. `where` is the first key that names it or something inside it.
PlaceSpec decode_place(Decoder& decoder, const Item& item, const Path& path);

/// Names of all sections at the top level.
std::vector<std::string_view> section_names();

}  // namespace planner::layout
