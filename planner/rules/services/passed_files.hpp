// Finds the services that pass files to each other through a local volume, and so must run on one node.
#pragma once

#include <cstddef>
#include <vector>

#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

struct PassedFiles {
  /// `user` needs what `supplier` writes. Both are indices into StackFile::services.
  std::size_t user = 0, supplier = 0;
  const model::Mount* mount = nullptr;  // It belongs to `user`.
  bool is_external = false;             // The volume may be on network storage.
};

/// Returns one entry for each volume and user, with those of one volume next to each other. Logs, caches, and what a
/// global service writes on each node are left out.
std::vector<PassedFiles> find_passed_files(const stackfile::StackFile& stack, const stackfile::DataPlaces& places);

}  // namespace planner::rules
