#pragma once
// Builds a cluster, the model of a Swarm's nodes and services, from the user's stack files, exactly as they are
// written. The nodes come from a layout, which is a spec (a TOML file that describes a Swarm) or a dump (saved output
// of Docker about a running Swarm). Without a layout, the nodes are made up. An Opened is a parsed input: it holds the
// cluster, or the errors that make the input invalid.
#include <optional>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// Reads the user's stack files, `inputs.stacks`, with the variables in `inputs`. `layout` is the parsed content of
/// `file`, or nullopt if there is no layout. The stack files replace the layout's own services. What a spec declares
/// about replication, dependencies and data still applies: if it says that web uses db, that holds for the services web
/// and db of the stack files.
Opened open_stacks(std::optional<Opened> layout, std::string_view file, const model::InputFiles& inputs);

}  // namespace planner::pipeline
