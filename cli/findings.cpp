// Functions that all commands use to report findings.
#include "planner/pipeline/findings.hpp"

#include <algorithm>

#include "cli/commands.hpp"

namespace cli {

int report_invalid(std::span<const planner::text::Finding> findings, const planner::text::Sources& sources,
                   Streams& streams) {
  streams.err.write(
      planner::pipeline::findings_as_text(findings, sources, streams.colour_err, true, streams.columns_err));
  return 2;
}

int exit_code_of(std::span<const planner::text::Finding> findings, FailOn fail_on) {
  if (fail_on == FailOn::never) return 0;
  const planner::text::Severity limit = fail_on == FailOn::error     ? planner::text::Severity::error
                                        : fail_on == FailOn::warning ? planner::text::Severity::warning
                                                                     : planner::text::Severity::info;
  return std::any_of(findings.begin(), findings.end(), [&](const auto& f) { return f.severity >= limit; }) ? 1 : 0;
}

std::string shown_name(const std::string& spec) { return spec == "-" ? "<stdin>" : spec; }

}  // namespace cli
