#pragma once
// Prints findings in every format.
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/base/text/terminal_text.hpp"

namespace planner::lint {

/// Prints findings with the lines that they refer to. `counted`: adds a summary line. Breaks longer lines at
/// `columns`. `allowed`: how many comments silence.
text::Terminal findings_as_text(std::span<const text::Finding> findings, const text::Sources& sources, bool colour,
                                bool counted, std::optional<int> columns = std::nullopt, int allowed = 0);

/// Prints findings for a program. `format`: json, sarif, junit, checkstyle, github, gitlab or markdown. `sources`: the
/// files, so that a finding is recognized after unrelated edits. `version`: of swarmplan.
std::string findings_for(std::string_view format, std::span<const text::Finding> findings, const text::Sources& sources,
                         std::string_view version, int allowed = 0);

/// How many findings the reader of a format leaves out, and who reads it; empty if all are shown.
std::string left_out_by(std::string_view format, std::span<const text::Finding> findings);

}  // namespace planner::lint
