#pragma once
// Plans the move of a service's data from the disk of its node to storage that all nodes share, such as NFS, so that
// Swarm can restart the service on any node. The report prints the plan, and `report --fix` makes its edits. The root
// is the path at which every node mounts the shared storage. `input` holds the user's files before the edit, and
// `input.cluster` the nodes and services that they describe.
#include <cstddef>
#include <string>
#include <vector>

#include "planner/analysis/advice/edit.hpp"
#include "planner/edits/file_edits/shared_mounts.hpp"

namespace planner::file_edits {

/// The report uses this root in its examples if the user has declared no shared storage.
inline constexpr std::string_view kUsualRoot = "/mnt/shared";

/// Returns the first path that the user has declared as shared, for use as the root. It skips "/", paths that contain
/// ":" or "$", and paths that a service mounts as a whole. Returns an empty string if no path is left.
std::string root_for_data(const WrittenInput& input);

/// Holds the plan for one service, or the reason why there is none.
struct StorageMove {
  /// The change redirects the mounts, and drops the constraints that pin the service to the node with its data.
  advice::Edit change = {};
  /// The text says why the data cannot move. If it is not empty, `change` is empty.
  std::string obstacle = {};
  /// If the program must be the only writer of its files, this warning says that a network partition can start a second
  /// task. Otherwise it is empty.
  std::string risk = {};
  /// The mount that is the least safe to move has this content.
  Content content = Content::uploads;
  /// The mounts of unknown content have these paths in the container.
  std::vector<std::string> unknown = {};
};

/// Plans the moves of several services to one root, so that their new folders do not collide.
class SharedStorage {
 public:
  /// `input` must outlive this object.
  SharedStorage(const WrittenInput& input, const std::string& root)
      : input_(input), root_(root), mounts_(input, root) {}

  const std::string& root() const { return root_; }

  /// Plans the move for a service whose data not all nodes reach. `index` refers to Cluster::services.
  StorageMove plan_move(std::size_t index);

 private:
  const WrittenInput& input_;
  std::string root_;
  SharedMounts mounts_;
};

}  // namespace planner::file_edits
