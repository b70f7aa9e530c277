// Describes a model of a Swarm as the Engine API and a spec do.
#pragma once

#include <string>
#include <vector>

#include "tests/unit/cli/applying/swarm_model.hpp"

namespace cli::swarm_model {

inline constexpr const char* kSwarmId = "x7k2m9q4w1e8r5t3y6u0i2o4p";

std::string nodes_json(const Swarm& swarm);
std::string services_json(const Swarm& swarm);
std::string tasks_json(const Swarm& swarm);
std::string info_json(const Node& node);

/// `more` follows the table [cluster].
std::string spec_of(const std::vector<Node>& nodes, const std::string& more = "");

}  // namespace cli::swarm_model
