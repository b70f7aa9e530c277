#pragma once
// Allow comments: which findings they silence, and until when.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/last_day.hpp"

namespace planner::rules {

/// A finding that comments silence.
struct Allowed {
  text::Finding finding;
  std::string file;                         // of the comments
  std::vector<text::SourceRange> comments;  // their positions, at least one
};

/// Removes and returns the findings in `file` that one of its comments silences. The comment must name a rule of the
/// registry, give a reason, not be over, and be on the finding's line or on the line above.
std::vector<Allowed> silence(std::vector<text::Finding>& findings, std::string_view file,
                             std::span<const text::Allowance> allowances, std::string_view today = {});

}  // namespace planner::rules
