#pragma once
// lint --baseline and --write-baseline: the file of known findings.
#include <string>
#include <vector>

#include "cli/arguments.hpp"
#include "cli/console/streams.hpp"
#include "cli/lint_settings.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/baseline.hpp"

namespace cli {

/// What a run has looked at.
struct LintRun {
  const planner::text::Sources& sources;
  const std::vector<std::string>& folders;  // that were searched
  /// Every file could be read and is valid. Otherwise findings may be missing, also in other files: a broken spec gives
  /// its stack files no layout.
  bool complete = true;
};

/// Writes nothing after a run that is not complete, and prints its errors instead.
void write_baseline(const std::string& file, const std::vector<planner::text::Finding>& findings, const LintRun& run,
                    Streams& streams);

/// Takes the findings of the baseline away and returns what else it says. An empty name is no baseline.
planner::lint::Compared take_known(const std::string& file, const LintRun& run,
                                       std::vector<planner::text::Finding>& findings, Streams& streams);

/// The same, and tells the user. Returns false if the baseline lists mended findings and must not.
bool pass_over_known(const LintArguments& arguments, const LintRun& run, const LintSettings& settings,
                     std::vector<planner::text::Finding>& findings, Streams& streams);

}  // namespace cli
