#pragma once
// An error of the environment: a file cannot be read or written. cli/run.cpp catches it.
#include <stdexcept>
#include <string>

namespace cli::inline console {

struct Error : std::runtime_error {
  int exit_code;  // 2: unreadable input; 3: a problem of the machine
  Error(int code, const std::string& message) : std::runtime_error(message), exit_code(code) {}
};

}  // namespace cli::inline console
