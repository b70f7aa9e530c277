#pragma once
// Decides what becomes of the bind mounts of a Compose file. Compose finds the project's files beside it, and creates
// a missing folder. Swarm does neither.
#include <string>
#include <vector>

#include "planner/commands/init/compose_choices.hpp"

namespace planner::init {

struct ProjectPaths {
  std::vector<std::string> as_configs;  // The services only read these paths. Private keys stay out.
  ServiceMounts volumes;                // Named volumes replace the folders that hold nothing yet.
  std::vector<std::string> notes;       // These sentences tell the user of both.
  std::string note_on_rest;             // It names the paths that are left, and is empty if there are none.
};

/// A stack that is deployed may have data in a folder that this machine lacks, so with `is_deployed` it gets no new
/// volume.
ProjectPaths settle_project_paths(const rules::Facts& facts, const model::FileLookup& read, bool is_deployed);

}  // namespace planner::init
