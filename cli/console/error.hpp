#pragma once
// An error of the environment: a file cannot be read or written. cli/run.cpp catches it.
#include <stdexcept>
#include <string>

#include "cli/console/exit_code.hpp"
#include "cli/console/message.hpp"

namespace cli::inline console {

struct Error : std::runtime_error {
  ExitCode exit_code;
  /// One line, whatever the names in it hold.
  Error(ExitCode code, const std::string& message) : Error(code, Message("{}", message)) {}
  /// May have several lines: those of its literal, and those of another program.
  Error(ExitCode code, const Message& message) : std::runtime_error(message.text()), exit_code(code) {}
};

}  // namespace cli::inline console
