#pragma once
// Chooses among the `docker compose up` lines of a repository the one that runs it in production. Most such lines are
// for development, for tests or for optional parts.
#include <optional>
#include <vector>

#include "planner/commands/lint/deploy_lines.hpp"

namespace planner::lint {

struct ComposeStart {
  /// It is not set if there is no line, or if the lines that count most disagree.
  std::optional<DeployLine> line = {};
  std::vector<DeployLine> rivals = {};  // Each of these lines has other files.
};

/// A line that only some part of the repository knows counts only if the top folder has no Compose file.
ComposeStart choose_compose_start(std::vector<DeployLine> lines, bool has_compose_file);

/// Returns the first of these lines, which have the same files, with only the options that no other one contradicts.
DeployLine with_agreed_options(const std::vector<DeployLine>& lines);

}  // namespace planner::lint
