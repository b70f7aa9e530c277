// Opens a running Swarm together with what only its spec can say about it.
#pragma once

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// The services that run get the spec's declarations about data and optional services, its shared folders, and those of
/// its data quorums of which a member runs there.
Opened open_beside_spec(live::Swarm dump, const model::Cluster& planned, model::InputFiles inputs);

}  // namespace planner::pipeline
