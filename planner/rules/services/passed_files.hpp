// Finds the services that pass files to each other through a local volume or folder, and so must run on one node.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

/// Each task of `user` needs one of `suppliers` on its node. The numbers are indices into StackFile::services.
struct PassedFiles {
  std::size_t user = 0;
  std::vector<std::size_t> suppliers = {};
  const model::Mount* mount = nullptr;  // It belongs to `user`.
  std::string name = {};                // "the volume site" or "the path /srv/site"
  /// The user only reads, or jobs prepare its files. Otherwise it may be meant to have files of its own.
  bool depends = false;
  bool may_be_shared = false;  // An external volume or a folder may be on network storage.
};

/// Returns one entry for each volume and user, with those of one volume next to each other. Logs and caches are left
/// out.
std::vector<PassedFiles> find_passed_files(const stackfile::StackFile& stack, const stackfile::DataPlaces& places);

}  // namespace planner::rules
