#pragma once
// Decides whether a mount in an earlier report and a mount in the present report refer to the same data. `report
// --against` uses this to warn that a deploy would start a service on another volume or folder. The comparison allows
// for the prefix "STACK_" that `docker stack deploy` adds to the names of volumes. A ReportSummary is a parsed JSON
// report about a stack. A MountSource has a mount's volume name, its path or NFS export, and its driver. Each `earlier`
// comes from the report `before`, and each `now` from `after`.
#include <string>
#include <vector>

#include "planner/output/comparison/report_summary.hpp"

namespace planner::comparison {

class MountIdentity {
 public:
  /// Both reports must outlive this object.
  MountIdentity(const ReportSummary& before, const ReportSummary& after) : before_(before), after_(after) {}

  /// Returns true if Docker gives both volumes the same name.
  bool is_same_volume(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Returns the stack name under which both volumes would be the same: "shop" for db and shop_db. Returns an empty
  /// string if there is no such name, or if a report states the name of the stack.
  std::string stack_name_making_equal(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Returns true if both mounts show the same files. That includes two volume names for one folder or NFS export, and
  /// excludes a volume that keeps its name but gets another location or driver.
  bool has_same_data(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Describes the source for a message: "the volume db", "the folder /srv/db". `report` must contain the mount.
  std::string words_of(const stackfile::MountSource& source, const ReportSummary& report) const;

 private:
  /// Returns true if at least one of the reports states the name of its stack.
  bool knows_stacks() const { return before_.names_stack || after_.names_stack; }

  const ReportSummary& before_;
  const ReportSummary& after_;
};

/// Returns a map key for the source. The key is made from its path or export, or else from its volume name. It ignores
/// the driver and the stack's prefix, so comparing keys does not replace has_same_data.
std::string key_of(const stackfile::MountSource& source);

}  // namespace planner::comparison
