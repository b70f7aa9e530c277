#pragma once
// Decides whether a mount before a change and a mount after it refer to the same data. The comparison allows for the
// prefix "STACK_" that `docker stack deploy` adds to the names of volumes. A MountSource has a mount's volume name, its
// path or NFS export, and its driver.
#include <string>

#include "planner/input/stackfile/kept_data.hpp"

namespace planner::left_data {

/// The names of the stack before and after the change.
struct StackNames {
  std::string before = {}, after = {};
  /// If false, they come only from file names, so the stack may have another name in Docker.
  bool are_known = true;
};

class MountIdentity {
 public:
  /// `stacks` must outlive this object.
  explicit MountIdentity(const StackNames& stacks) : stacks_(stacks) {}

  /// Returns true if Docker gives both volumes the same name.
  bool is_same_volume(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Returns the stack name under which both volumes would be the same: "shop" for db and shop_db. Returns an empty
  /// string if there is no such name, or if the name of the stack is known.
  std::string stack_name_making_equal(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Returns true if both mounts show the same files. That includes two volume names for one folder or NFS export, and
  /// excludes a volume that keeps its name but gets another location or driver.
  bool has_same_data(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Describes the source for a message: "the volume db", "the folder /srv/db". `stack` is the name of its stack.
  std::string words_of(const stackfile::MountSource& source, const std::string& stack) const;

 private:
  const StackNames& stacks_;
};

/// Returns a map key for the source. The key is made from its path or export, or else from its volume name. It ignores
/// the driver and the stack's prefix, so comparing keys does not replace has_same_data.
std::string key_of(const stackfile::MountSource& source);

}  // namespace planner::left_data
