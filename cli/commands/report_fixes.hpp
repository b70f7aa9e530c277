#pragma once
// This file implements `report --fix`, which edits the user's files so that the application survives more failures, and
// `report --diff`, which prints those edits as a patch. A fix may replace a service with a recipe, which is a tested,
// replicated setup in a stack file of its own. `input` holds the texts of the files to fix. `arguments` is the parsed
// command line, and `streams` has the command's standard input, output and error.
#include "cli/arguments/arguments.hpp"
#include "cli/console/error.hpp"
#include "cli/files/judged_input.hpp"

namespace cli {

/// Prints the patch for --diff. Returns exit code 1 if the patch has edits.
ExitCode print_report_fixes(const JudgedInput& input, const ReportArguments& arguments, Streams& streams);

/// Undoes an interrupted --fix of the files on the command line.
void undo_interrupted_fixes(const ReportArguments& arguments, Streams& streams);

/// Writes the fixed files. Normally it then prints the short report and returns the exit code. With --details, --quiet
/// or a format other than text, it returns nullopt, and the caller must print the report. For that purpose `input` gets
/// the new texts, and `arguments` gets the node labels that the user is told to set.
std::optional<ExitCode> make_report_fixes(JudgedInput& input, ReportArguments& arguments, Streams& streams);

}  // namespace cli
