#pragma once
// Writes and reads the YAML comment that `report --fix` leaves in a stack file when it replaces a service with one in a
// new file: "db is now in db/stack.yml, which is deployed with this file." Without the comment, nothing in the old file
// shows that it must be deployed together with another one.
#include <string>
#include <string_view>
#include <vector>

namespace planner::edits {

struct MovedService {
  std::string service;
  std::string file;  // This file now defines the service. The path is relative to the working directory.
};

/// Returns the comment for the stack file at `stack_path`, without the leading "# ". Returns an empty string if the
/// relative path from that file to the new one cannot be determined.
std::string comment_on_moved(const MovedService& moved, const std::string& stack_path);

/// Finds all such comments in `stack`, which is the text of the file at `stack_path`.
std::vector<MovedService> moved_services(std::string_view stack, const std::string& stack_path);

}  // namespace planner::edits
