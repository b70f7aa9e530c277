#pragma once
// `# swarmplan: allow RULE because REASON`: comments that silence a rule.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"

namespace planner::text {

struct Comment {
  SourceRange where;      // position of the '#'
  std::string_view text;  // from '#' to the end of the line, without CR; a view into the input
};

/// `# swarmplan: allow RULE because REASON`. It silences findings on its own line and on the line below.
/// A malformed comment has an empty rule. A comment without a reason silences nothing.
struct Allowance {
  std::string rule;
  std::string reason;
  std::string text;  // the comment as written
  SourceRange where;
};

/// Returns all comments for swarmplan. Malformed ones have an empty rule or an empty reason.
std::vector<Allowance> read_allowances(std::span<const Comment> comments);

}  // namespace planner::text
