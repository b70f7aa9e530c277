#pragma once
// Writes the instructions that copy volumes and folders from a node to shared storage. `root` is the path at which
// every node mounts that storage.
#include <string>
#include <vector>

#include "planner/edits/file_edits/draft.hpp"

namespace planner::report {

/// Says what the storage must allow.
inline constexpr std::string_view kExportWords =
    "Export NFS with `no_root_squash`, because the copy and Docker set the owners of files as root.";

/// Says where and how to run copy_commands.
std::string copy_words(const std::vector<file_edits::DataMove>& moves);

/// Returns a shell function and a call for each move. A call copies all or nothing, and stops if the storage is not
/// mounted, the target is not empty, or a variable has no value.
std::vector<std::string> copy_commands(const std::vector<file_edits::DataMove>& moves, const std::string& root);

}  // namespace planner::report
