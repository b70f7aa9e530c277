#pragma once
// Extends the JSON Schema of the spec, the user's TOML description of a cluster, so that editors flag misspelt keys.
// The added conditions reject nothing that swarmplan accepts. `root` is the top-level schema object, and
// `definitions` holds the named subschemas to which it refers with "#/definitions/NAME".
#include "planner/output/languages/json_text.hpp"

namespace planner::reference {

/// The top level of a spec and the table of a place (such as a region or a zone) treat every unknown key as the name of
/// a nested place. This function adds conditions to `root` and to `definitions["place"]` that flag a key that cannot be
/// a place: its value is not a table, or it resembles a known key (`worker` for `workers`) and contains no nodes.
void add_typos_of_places(Json& root, Json& definitions);

/// A level is a kind of failure domain, such as `zone` in the goal `survive = { zone = 1 }`. This function restricts
/// the keys of such goals to the built-in names `group`, `region`, `zone`, `rack`, `node` and `domain`. The restriction
/// does not apply to a spec that declares its own levels under [domains].
void add_typos_of_levels(Json& root);

}  // namespace planner::reference
