#pragma once
// An error of the environment: a file cannot be read or written. cli/run.cpp catches it.
#include <stdexcept>
#include <string>

#include "cli/console/message.hpp"

namespace cli::inline console {

struct Error : std::runtime_error {
  int exit_code;  // 2: unreadable input; 3: a problem of the machine
  /// One line, whatever the names in it hold.
  Error(int code, const std::string& message) : Error(code, Message("{}", message)) {}
  /// May have several lines: those of its literal, and those of another program.
  Error(int code, const Message& message) : std::runtime_error(message.text()), exit_code(code) {}
};

}  // namespace cli::inline console
