#pragma once
// Finds the files that only one task may write to at a time. The rules database-run-twice and data-on-each-host and the
// deploy all use this one answer.
#include <string>
#include <vector>

#include "planner/input/stackfile/kept_data.hpp"

namespace planner::rules {

struct SoleFiles {
  const model::Mount* mount = nullptr;
  /// Messages use this name: "the volume shop_data" or "the path /srv/db".
  std::string name;
  /// Two services with the same key write to the same files, if they run on one node or `is_shared` holds.
  std::string key;
  /// All nodes reach the files.
  bool is_shared = false;
  /// Swarm fills in the name, so other tasks and services may get other files. A new task of the same slot does not.
  bool has_template = false;
};

/// Returns the mounts with the data of a product that allows only one writer. The label swarmplan.data=disposable is
/// ignored. Docker puts `stack` before the names of the stack's own volumes, and relative paths begin in `folder`.
std::vector<SoleFiles> sole_files_of(const model::Service& service, const stackfile::DataPlaces& places,
                                     const std::string& stack = "", const std::string& folder = "");

}  // namespace planner::rules
