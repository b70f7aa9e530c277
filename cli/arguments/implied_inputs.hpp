#pragma once
// Completes the inputs of a parsed command line, and says which input it still lacks.
#include <functional>
#include <string>

#include "cli/arguments/arguments.hpp"

namespace cli {

/// Gives the default spec to a command that has one, if no input is named; returns whether it did. An empty argument
/// counts as named: a script with an unset variable must not get another spec. `is_given` tells whether the command
/// line has an option or a positional argument, such as "--live" or "SPEC".
bool take_default_spec(const std::function<bool(const char*)>& is_given, Arguments& arguments);

/// Takes the first `--stack NAME` without a file out of the list. A second name stays, and is refused as a mistake of
/// NAME=FILE.
void take_only_stack(LiveArguments& swarm);

/// Returns what a command needs that reads a file or, with --live, a running Swarm; empty if it has one.
std::string missing_input(const Arguments& arguments);

}  // namespace cli
