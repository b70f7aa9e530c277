#pragma once
// The output of `lint --format json`.
#include <span>
#include <string>

#include "planner/emit/languages.hpp"
#include "planner/text/finding.hpp"

namespace planner::emit {

/// { "findings": [ … ], "summary": { "error": 0, "warning": 1, "info": 0, "allowed": 0 } } and a line break. Replaces
/// bytes that are not UTF-8 by U+FFFD. `allowed`: findings that comments silence.
JsonText emit_lint_json(std::span<const text::Finding> findings, int allowed = 0);

}  // namespace planner::emit
