#pragma once
// Merges lint findings that say the same thing about several services or source positions, so that the user reads one
// message instead of many. Merging happens only for output: suppression comments, baselines and --fix run earlier and
// see each finding separately. The consequence of a finding is the tail of its message (text::Statement).
#include <span>
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::rules {

/// JoinedFinding groups findings that have the same file, rule, severity and fix, and either the same consequence or
/// the same position. Texts count as the same if they differ only in the name of the service or zone that they are
/// about. A file's findings of the rule replica-not-replaced, which checks restart policies, also form one group, with
/// a sentence for each consequence.
struct JoinedFinding {
  std::vector<const text::Finding*> all;  // The list is never empty.

  const text::Finding& first() const { return *all.front(); }
};

/// Returns the groups in the order of their first findings. Findings without a fix are joined only if they have both
/// the same consequence and the same position. The result points into `findings`.
std::vector<JoinedFinding> join_findings(std::span<const text::Finding> findings);

/// Returns the merged message: "services.a has …; the same for b and c", or "…; the same in 2 more places" if there are
/// no other names.
std::string message_of(const JoinedFinding& joined);

/// Has the same words as message_of, divided so that the first part fits on one line.
struct DividedMessage {
  std::string first_line;
  std::vector<std::string> rest;  // the consequence, and the other services that have the same mistake
};

/// The first line has at most `columns` characters, unless the first fact alone is longer.
DividedMessage divided_message(const JoinedFinding& joined, int columns);

/// Returns the merged fix, such as "add a zone in ams; the same for lon and par", or "" if the findings have none.
std::string fix_of(const JoinedFinding& joined);

/// FurtherPosition describes an additional source position that is printed with the merged message.
struct FurtherPosition {
  const text::Finding* finding;
  /// `detail` gives the text, if any, that this finding adds to the merged message: "services.b has the local volume
  /// data".
  std::string detail;
};

/// Returns the findings after the first that add a position or a detail.
std::vector<FurtherPosition> further_positions(const JoinedFinding& joined);

/// Returns true if the finding has the severity info and its rule sets Rule::minor_hints. `lint` hides such findings
/// unless the user asks for that rule.
bool is_minor_hint(const text::Finding& finding);

/// Counts the groups that have the given severity.
int count_with(std::span<const JoinedFinding> findings, text::Severity severity);

/// Joins the lines of a fix, for an output that cannot show them.
std::string in_one_line(std::string fix);

}  // namespace planner::rules
