#pragma once
// A baseline lists the findings that are known, so that lint reports only new ones. One line each: rule, file and place
// in the file, separated by tabs.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace planner::lint {

/// False for an error of form: while there is one, findings that it hides may be missing.
bool may_be_known(const text::Finding& finding);

std::string print_baseline(std::span<const text::Finding> findings, const text::Sources& sources);

/// The first line that no baseline has; 0 if all are in order.
int wrong_line(std::string_view baseline);

struct Compared {
  std::vector<std::size_t> fresh;  // indices of findings that are not in the baseline
  int known = 0;
  std::vector<std::string> mended;  // lines of the baseline without a finding, for files that were judged
};

/// Each line of the baseline covers one finding. Errors of form are always new: while there is one, nothing else in the
/// file is judged. Judged were the files in `sources`, and all that a line names below `folders`, which end in a slash.
Compared compare_with_baseline(std::span<const text::Finding> findings, const text::Sources& sources,
                               std::string_view baseline, std::span<const std::string> folders = {});

}  // namespace planner::lint
