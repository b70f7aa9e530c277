#pragma once
// lint --format: which formats are printed, and where to.
#include <set>
#include <string>
#include <vector>

#include "cli/arguments.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/lint.hpp"

namespace cli {

struct FormatAndFile {
  std::string format, file;  // file: empty for standard output
};

/// Throws Error with exit code 2 for two outputs in one place.
std::vector<FormatAndFile> outputs_of(const LintArguments& arguments);

/// Throws Error with exit code 2 if an output would be written over one of these files.
void spare_inputs(const std::vector<FormatAndFile>& outputs, const std::set<std::string>& inputs);

void print_findings(const std::vector<FormatAndFile>& outputs, const planner::lint::Linted& linted,
                    const planner::text::Sources& sources, bool quiet, Streams& streams);

}  // namespace cli
