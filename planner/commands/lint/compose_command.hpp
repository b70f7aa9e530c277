#pragma once
// Reads the words of a `docker compose` command.
#include <span>
#include <string>
#include <vector>

namespace planner::lint {

struct ComposeCommand {
  std::string verb = {}, project = {}, project_folder = {};
  /// The paths are as written. An unknown variable among the options may name files, so it counts as one.
  std::vector<std::string> files = {}, env_files = {}, profiles = {};
  bool starts_all = false;  // It is `up` for all services, and leaves them running.
};

/// `words` begin after "compose".
ComposeCommand read_compose_command(std::span<const std::string> words);

}  // namespace planner::lint
