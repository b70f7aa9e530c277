#pragma once
// Matches the parts of an earlier report with those of the present one, even if they were renamed or replaced, so that
// `report --against` can compare them. A part is one thing that the application needs, such as a service or a quorum. A
// quorum is a group of services, its members, that replicate each other's data. A ReportSummary is a parsed JSON report
// of which failures the application survives, and a PartSummary is its entry for one part.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/comparison/report_summary.hpp"

namespace planner::comparison {

class ReportPair {
 public:
  /// Matches the parts. Both reports must outlive this object.
  ReportPair(const ReportSummary& earlier, const ReportSummary& present);

  /// Returns the name that a part or a member of a quorum had in the earlier report. Here and below, `id` is its name
  /// in the present report. The two are equal unless it was renamed.
  const std::string& earlier_name(const std::string& id) const;

  /// Returns the earlier version of a part of the present report, or null if the part is new.
  const PartSummary* earlier_part(const PartSummary& part) const;

  /// If `part` is a new quorum that replaces a single database, cache or queue, returns that earlier service. Returns
  /// null for any other part.
  const PartSummary* replaced_by(const PartSummary& part) const;

  /// Returns true if the part now copes better with some failure, or no longer restarts without its data. A member also
  /// counts as better if its quorum does. An empty id asks about the application as a whole.
  bool is_better(const std::string& id) const;

  /// Returns true if is_better holds for any id.
  bool has_better_part() const { return !better_.empty(); }

  /// `before` is the earlier report, and `after` the present one.
  const ReportSummary& before;
  const ReportSummary& after;

 private:
  /// Such a function returns strings that identify the data of a service, such as the names of its volumes.
  using DataKeysOf = std::vector<std::string> (*)(const StoredData&);

  /// Treats a new service as the renamed version of a removed one if their data has a key in common.
  void match_services(DataKeysOf keys_of);
  /// Matches the services of a stack that is gone with those of the same key in a new stack.
  void match_renamed_stacks();
  void match_quorums_by_members();
  /// Matches services without data, if exactly one is gone and exactly one similar service is new.
  void match_last_service();
  void find_replacements();
  void find_better_parts();

  std::map<PartKey, const PartSummary*> earlier_parts_, present_parts_;
  /// Maps the present name of a renamed part to its earlier name.
  std::map<std::string, std::string> earlier_names_;
  /// Maps a new quorum to the earlier service that it replaces.
  std::map<const PartSummary*, const PartSummary*> replaced_;
  /// The function is_better returns true for these ids.
  std::set<std::string> better_;
};

}  // namespace planner::comparison
