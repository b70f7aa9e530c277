#pragma once
// The parts of the table of keys. Each has its own file.
#include "planner/base/docker/compose_keys.hpp"

namespace planner::docker {

std::span<const ComposeKey> object_keys();
std::span<const ComposeKey> connection_keys();
std::span<const ComposeKey> deploy_keys();
std::span<const ComposeKey> process_keys();

}  // namespace planner::docker
