#pragma once
// Reads a running Swarm from the answers of one of its managers. Unlike a snapshot, they have all values.
#include <optional>
#include <string>
#include <vector>

#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// The bodies of the engine's answers. An empty text stands for a list that was not read.
struct SwarmAnswers {
  std::string info = {}, nodes = {}, services = {}, tasks = {}, networks = {}, secrets = {}, configs = {};
  std::vector<std::string> single_networks = {};
  std::string api_version = {};
};

/// Sorts the nodes and the services by name. Returns nullopt if an answer is not what an engine gives.
std::optional<Swarm> read_swarm(const SwarmAnswers& answers);

}  // namespace planner::live
