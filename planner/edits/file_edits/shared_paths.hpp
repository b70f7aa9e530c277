#pragma once
// Chooses the new folders for data that moves to shared storage. They lie below the root, which is the path at which
// every node mounts that storage, such as /mnt/shared. A bind mount keeps its whole path below the root, and a volume
// gets a folder of its name. `input` holds the user's files before the move, and a ServiceMount is one mount of one
// service in them.
#include <set>
#include <string>
#include <string_view>

#include "planner/edits/file_edits/mount_index.hpp"

namespace planner::file_edits {

/// Returns the path below the root for the source of a bind mount: "srv/db" for "/srv/db", "data" for "./data".
/// Variables stay unexpanded. The result is empty for the project folder itself (".").
std::string below_root(std::string_view source);

/// Returns the path below the root for a bind mount, with its variables expanded.
std::string below_root(const ServiceMount& bind);

/// Returns a new name for a volume whose data moves to `folder`: "mnt-shared-db" for "/mnt/shared/db". Docker does not
/// apply new options to a volume that a node already has, so under the old name a service would keep using its local
/// data. The old volume remains for a rollback.
std::string volume_name_for(const std::string& folder);

/// Reserves folders below one root, so that none contains, or lies inside, the data of another mount.
class SharedPaths {
 public:
  /// `input` must outlive this object.
  SharedPaths(const WrittenInput& input, std::string root) : input_(input), root_(std::move(root)) {}

  /// Reserves `folder`, whose path includes the root. Returns false if it overlaps a mounted or reserved folder.
  bool take(const std::string& folder);

  /// Reserves and returns a folder for the volume: "/mnt/shared/db" for "db". It appends a number, as in "db-2", if the
  /// name is taken, or if a bind mount such as "./db" would need that folder when it moves.
  std::string take_for_volume(const std::string& volume);

 private:
  const WrittenInput& input_;
  std::string root_;
  std::set<std::string> taken_;
};

}  // namespace planner::file_edits
