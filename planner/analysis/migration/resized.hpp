#pragma once
// Finds the machines that stay in the Swarm but need other CPUs or memory after a migration. A Side describes all nodes
// of the Swarm, with their sizes: `from` before the migration, and `to` after it. Each is read from a running Swarm or
// from a spec (the user's TOML file). `swarmplan migrate` and `swarmplan plan` share this code, so that they give the
// same advice.
#include <string>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"

namespace planner::migration {

/// Returns the names of the hosts to resize, or nothing if `to` is a running Swarm. `hosts` lists the machines of both
/// sides, each with its old and its new node; pass match_hosts(from, to).hosts. A running node reports its whole
/// capacity, but a spec states only the share for tasks. So if `from` is a running Swarm, a host is listed only if the
/// spec asks for more than the host has.
std::vector<std::string> resized_hosts(const std::vector<Host>& hosts, const Side& from, const Side& to);

/// Returns instructions for resizing these hosts, in whole sentences. `spec` names the file that has the new sizes.
std::string how_to_resize(const std::vector<std::string>& names, const std::string& spec);

}  // namespace planner::migration
