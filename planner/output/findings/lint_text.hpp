#pragma once
// Findings as text: position, message, the line with a caret, the fix.
#include <optional>
#include <span>
#include <string>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::findings {

/// Prints each finding as
///     FILE:LINE:COLUMN: SEVERITY: MESSAGE [RULE]
///       the line of the file
///       ^~~~
///     fix: HELP
///     see: the source of the rule, at its first finding
/// in the given order, separated by blank lines. If `sources` lacks the file, it leaves out the line.
/// Only the first 100 findings show their line. If a rule has more than 50 findings, only their number follows.
/// Breaks longer messages at `columns`; without it each has one line, so that programs can search for it.
Terminal emit_findings_text(std::span<const text::Finding> findings, const text::Sources& sources, bool colour,
                            std::optional<int> columns = std::nullopt);

/// The same, followed by a summary: "1 error, 4 warnings, 1 hint; 2 allowed by comments" or "no findings".
Terminal emit_lint_text(std::span<const text::Finding> findings, const text::Sources& sources, bool colour,
                        std::optional<int> columns = std::nullopt, int allowed = 0);

}  // namespace planner::findings
