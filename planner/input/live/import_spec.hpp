#pragma once
// Writes a running Swarm as a spec.
#include "planner/base/model/cluster.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// `running` is made of the dump (live_cluster.hpp). The spec describes the same places, nodes, labels and placement of
/// services; its comments say what was concluded and what is missing. layout::format_spec makes it canonical.
toml_text::Toml import_spec(const Swarm& dump, const model::Cluster& running);

/// Returns the same spec without services, for the stacks of a repository. It begins with keys of [cluster].
toml_text::Toml import_layout(const Swarm& dump, const model::Cluster& running);

}  // namespace planner::live
