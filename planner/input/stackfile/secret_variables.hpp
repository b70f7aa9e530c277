#pragma once
// Finds the secrets that a Compose file takes from variables. The conversion makes them external.
#include <map>
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::stackfile {

/// The conversion explains such a secret with these words, which the name of the variable follows.
inline constexpr std::string_view kSecretOfVariable =
    "Swarm takes no secret from a variable, so it becomes an external secret; instead, use docker secret create with "
    "the value of ";

/// Returns the variable of each such secret, by the name that the secret has in the Swarm.
std::map<std::string, std::string> variables_of_secrets(const model::Cluster& cluster);

}  // namespace planner::stackfile
