#pragma once
// The services of a running Swarm in the model's terms, and where their tasks run.
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/live/dump.hpp"

namespace planner::live {

/// In the order of the dump. Constraints and preferences are those of the running service, so no role is assumed.
/// A layout knows nodes by their `names`, so a constraint on node.id becomes one on node.hostname.
std::vector<model::Service> services_of(const Dump& dump, const std::vector<std::string>& names);

/// Definitions as in a stack file, with the subnets that the networks have.
std::vector<yaml::YamlField> networks_of(const Dump& dump);

}  // namespace planner::live
