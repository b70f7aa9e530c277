#pragma once
// The exit codes of swarmplan, and the error that carries one. Scripts rely on their numbers.
#include <stdexcept>
#include <string>

#include "cli/console/message.hpp"

namespace cli::inline console {

enum class ExitCode {
  done = 0,
  check_failed = 1,  // a finding, a difference, a lost quorum, a wrong prediction
  bad_input = 2,     // wrong arguments, or a file that is missing, unreadable or invalid
  machine = 3,       // a file cannot be written, no root, no Docker
};

constexpr ExitCode exit_code_of_check(bool passed) { return passed ? ExitCode::done : ExitCode::check_failed; }

/// What shells report for a program that this signal has ended.
constexpr ExitCode exit_code_of_signal(int signal) {
  constexpr int kFirstOfSignals = 128;
  return static_cast<ExitCode>(kFirstOfSignals + signal);
}

constexpr int number_of(ExitCode code) { return static_cast<int>(code); }

/// An error of the environment: a file cannot be read or written. cli/run.cpp catches it.
struct Error : std::runtime_error {
  ExitCode exit_code;
  /// One line, whatever the names in it hold.
  Error(ExitCode code, const std::string& message) : Error(code, Message("{}", message)) {}
  /// May have several lines: those of its literal, and those of another program.
  Error(ExitCode code, const Message& message) : std::runtime_error(message.text()), exit_code(code) {}
};

}  // namespace cli::inline console
