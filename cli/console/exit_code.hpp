#pragma once
// The exit codes of swarmplan. Scripts rely on their numbers.

namespace cli {
inline namespace console {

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

}  // namespace console
}  // namespace cli
