#pragma once
// Writes one stack of a running Swarm as the file that `docker stack deploy` takes.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

struct LiveStack {
  yaml::YamlValue tree;                // null if the dump has no such stack
  std::vector<std::string> missing;    // what the dump or the format cannot say; whole sentences
  std::vector<std::string> variables;  // that must be set at the deploy: the dump has their names alone
  std::vector<std::string> stacks;     // names of all in the dump, sorted
  bool has_all_settings = true;        // deployed where it came from, the file changes no service
};

LiveStack live_stack_of(const Swarm& swarm, const std::string& name);

}  // namespace planner::live
