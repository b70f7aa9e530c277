#pragma once
// Decides whether a volume or a bind mount can move from the disk of one node to storage that all nodes share, and
// chooses its new folder. All other mounts of the same data must be able to move with it. The report and `report --fix`
// use this to let a service with data run on any node. `input` holds the user's files before the edit, and
// `input.cluster` the nodes and services that they describe. A ServiceMount is one mount of one of those services.
#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "planner/edits/file_edits/shared_paths.hpp"

namespace planner::file_edits {

/// Returns true if the service may run on several nodes at once.
bool has_several_tasks(const model::Service& service);

/// Says what a mount holds, from the safest to move to the least safe.
enum class Content { uploads, unknown, database };

/// Holds the decision on one mount.
struct SharedMount {
  /// The text says why the data cannot move. If it is not empty, all other fields are empty.
  std::string obstacle = {};
  /// The data comes from this volume or host folder. Nested bind mounts move together: if both /srv/app and
  /// /srv/app/uploads are mounted, the source of each is /srv/app.
  std::string source = {};
  /// The data moves to this folder on the shared storage.
  std::string folder = {};
  /// The service with this index in Cluster::services, such as a database, must be the only writer of the data. Only
  /// the fix for that service may move the mount.
  std::optional<std::size_t> owner = {};
  Content content = Content::unknown;
};

class SharedMounts {
 public:
  /// `root` is the path at which every node mounts the shared storage. `input` must outlive this object.
  SharedMounts(const WrittenInput& input, const std::string& root) : input_(input), root_(root), paths_(input, root) {}

  /// Decides on a mount whose data not all nodes reach. All mounts of the same data get the same folder.
  SharedMount of(const ServiceMount& mount);

 private:
  SharedMount of_volume(const std::string& volume);
  SharedMount of_folder(const std::string& path);
  /// Checks the services that write through the mounts in `users`. Returns `shared` with its `owner` set, or an
  /// obstacle.
  SharedMount with_writers(SharedMount shared, const ServiceMounts& users) const;

  const WrittenInput& input_;
  std::string root_;
  SharedPaths paths_;
  std::map<std::string, SharedMount> known_;  // Decisions are cached by source, which many services may share.
};

/// Returns why the service with this index in Cluster::services must not write to network storage, or an empty string
/// if it may.
std::string why_data_must_stay_local(const WrittenInput& input, std::size_t index);

}  // namespace planner::file_edits
