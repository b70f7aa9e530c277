#pragma once
// Allow comments: which findings they silence, and until when.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::rules {

/// A finding that comments silence.
struct Allowed {
  text::Finding finding;
  std::string file;                         // of the comments
  std::vector<text::SourceRange> comments;  // their positions, at least one
};

/// The last day of an allow comment, "2027-01-31", which may follow its reason: because REASON until DATE. Empty
/// without one.
std::string_view last_day_of(const text::Allowance& allowance);

/// Returns whether that day is over. `today`: "2026-12-31"; if empty, no day is over.
bool is_over(const text::Allowance& allowance, std::string_view today);

/// Removes and returns the findings in `file` that one of its comments silences. The comment must name a rule of the
/// registry, give a reason, not be over, and be on the finding's line or on the line above.
std::vector<Allowed> silence(std::vector<text::Finding>& findings, std::string_view file,
                             std::span<const text::Allowance> allowances, std::string_view today = {});

/// "31.1.2027" of "because REASON until 31.1.2027". Empty if the comment has a last day, or does not try to give one.
std::string_view wrong_day_of(const text::Allowance& allowance);

}  // namespace planner::rules
