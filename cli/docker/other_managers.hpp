#pragma once
// Tells a user whose manager does not answer how to reach the others.
#include <string>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/docker/dial.hpp"
#include "planner/base/model/cluster.hpp"

namespace cli {
inline namespace docker_api {

std::vector<SshHost> hosts_of_managers(const planner::model::Cluster& cluster);

/// Returns the error with a line for DOCKER_HOST for each manager but that of the context. The lines have the
/// port of the context, and its user if the spec names none.
Error with_other_managers(const Error& error, const std::vector<SshHost>& managers, const std::string& context);

}  // namespace docker_api
}  // namespace cli
