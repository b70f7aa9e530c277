#pragma once
// Two reports, and which part of the earlier one each part of the present one continues.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/output/comparison/report_summary.hpp"

namespace planner::comparison {

class ReportPair {
 public:
  /// Keeps the references.
  ReportPair(const ReportSummary& earlier, const ReportSummary& present);

  /// The name that a part or a member of a quorum had. That is its present one unless it was renamed.
  const std::string& earlier_name(const std::string& id) const;

  /// Returns null for a new part.
  const PartSummary* earlier_part(const PartSummary& part) const;

  /// The store whose place a new quorum takes, as those of a recipe do. Returns null for any other part.
  const PartSummary* replaced_by(const PartSummary& part) const;

  /// True if the part, or the quorum of this member, has a better state after some loss or no longer comes back empty.
  /// An empty id stands for the verdict on the application.
  bool is_better(const std::string& id) const;

  bool has_better_part() const { return !better_.empty(); }

  const ReportSummary& before;
  const ReportSummary& after;

 private:
  using MarksOfData = std::vector<std::string> (*)(const StoredData&);

  /// Takes a new service for one that is gone if they have a mark in common.
  void match_services(MarksOfData marks_of);
  void match_quorums_by_members();
  void match_last_service();
  void find_replacements();
  void find_better_parts();

  std::map<PartKey, const PartSummary*> earlier_parts_, present_parts_;
  std::map<std::string, std::string> earlier_names_;  // by the present name
  std::map<const PartSummary*, const PartSummary*> replaced_;
  std::set<std::string> better_;
};

}  // namespace planner::comparison
