#pragma once
// report --fix and --diff.
#include "cli/arguments.hpp"
#include "cli/console/error.hpp"
#include "cli/judged_input.hpp"

namespace cli {

/// Prints the patch. Returns 1 if it has edits.
ExitCode print_report_fixes(const JudgedInput& input, const ReportArguments& arguments, Streams& streams);

/// Repairs the files of the command line that an interrupted --fix has left half written.
void undo_interrupted_fixes(const ReportArguments& arguments);

/// Changes the files, and gives `input` their new texts and `arguments` the labels to be set. Returns nullopt if the
/// caller has to print the report on them, because the arguments ask for more than one screen.
std::optional<ExitCode> make_report_fixes(JudgedInput& input, ReportArguments& arguments, Streams& streams);

/// Tells the user of the recipes that the stack files name and that the command line lacks. Returns true if there are
/// any.
bool tell_of_missing_recipes(const JudgedInput& input, Streams& streams);

}  // namespace cli
