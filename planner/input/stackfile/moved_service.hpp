#pragma once
// Writes and reads the YAML comment that `report --fix` leaves in a stack file when it replaces a service with one in a
// new file: "db is now in db/stack.yml, which is deployed with this file." Without the comment, nothing in the old file
// shows that it must be deployed together with another one.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"

namespace planner::stackfile {

struct MovedService {
  std::string service;
  std::string file;               // This file now defines the service. The path is relative to the working directory.
  std::string commented_in = {};  // This stack file has the comment.
};

/// Returns the comment for the stack file at `stack_path`, without the leading "# ". Returns an empty string if the
/// relative path from that file to the new one cannot be determined.
std::string comment_on_moved(const MovedService& moved, const std::string& stack_path);

/// Finds such comments in the `files` of one stack, and returns the services to which none of the files gives an image.
/// A verdict on these files alone would leave those services out.
std::vector<MovedService> services_moved_from(std::span<const model::GivenStack> files);

}  // namespace planner::stackfile
