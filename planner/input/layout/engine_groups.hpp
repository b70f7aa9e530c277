#pragma once
// Which releases of Docker Engine the members of a Swarm run.
#include <string_view>
#include <vector>

#include "planner/base/model/engine_group.hpp"
#include "planner/base/model/topology.hpp"

namespace planner::layout {

/// Of a spec, by release; engines that it does not state come first. `stated` is the version of [cluster], with its
/// position: pools that say nothing else have inherited it.
std::vector<model::EngineGroup> engines_of(const model::Topology& topology, std::string_view stated,
                                           const text::SourceRange& where);

}  // namespace planner::layout
