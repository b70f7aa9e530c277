#pragma once
// Says whether a mount of the earlier report and one of the present report have the same data.
#include <string>
#include <vector>

#include "planner/output/comparison/report_summary.hpp"

namespace planner::comparison {

class MountIdentity {
 public:
  /// Keeps the references.
  MountIdentity(const ReportSummary& before, const ReportSummary& after) : before_(before), after_(after) {}

  /// True if Docker gives both volumes the same name.
  bool is_same_volume(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// The name that the stack must have for that, if the reports do not show it: "shop" for db and shop_db. May be
  /// empty.
  std::string stack_that_joins(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// Also true for different names of one folder or export, and false for one name with other options.
  bool has_same_data(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const;

  /// "the volume db", "the folder /srv/db". `report` is the one that has the mount.
  std::string words_of(const stackfile::MountSource& source, const ReportSummary& report) const;

 private:
  bool knows_stacks() const { return before_.names_stack || after_.names_stack; }

  const ReportSummary& before_;
  const ReportSummary& after_;
};

/// A text that is equal for mounts that are written alike, to look one up among many.
std::string key_of(const stackfile::MountSource& source);

}  // namespace planner::comparison
