#pragma once
// Has the sample spec that `swarmplan init` writes into a folder without stacks. `swarmplan lint` finds nothing in it.
#include <string>
#include <string_view>

namespace planner::reference {

/// The first line of the spec points editors to this JSON Schema file, which `init` writes beside the spec.
inline constexpr std::string_view kStarterSchemaFile = "cluster.schema.json";

/// Returns the comments with which every spec of `init` begins.
std::string head_of_starter_spec();

std::string sample_spec();

}  // namespace planner::reference
