#pragma once
// stack --values: prints a stack, or a file of the service hosts, with the values of its variables.
#include "cli/arguments/arguments.hpp"
#include "cli/console/error.hpp"
#include "cli/console/streams.hpp"

namespace cli {

/// Prints nothing on standard output if a value is missing, so that the next command of a pipe gets no stack.
ExitCode print_with_values(const PrintArguments& arguments, Streams& streams);

}  // namespace cli
