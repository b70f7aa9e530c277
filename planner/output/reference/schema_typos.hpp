#pragma once
// The parts of the JSON Schema that make an editor name a misspelt key. They refuse nothing that swarmplan accepts.
#include "planner/output/languages/json_text.hpp"

namespace planner::reference {

/// `root` and the definition `place` take every other key for a place. Adds the conditions under which it is none.
void add_typos_of_places(Json& root, Json& definitions);

/// Limits the levels in [goals] to those of the tree, unless the spec declares kinds of domains.
void add_typos_of_levels(Json& root);

}  // namespace planner::reference
