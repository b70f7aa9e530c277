#pragma once
// Runs the work of a rehearsal in a sandbox, shows its progress, and cleans up however it ends.
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/console/exit_code.hpp"
#include "cli/console/streams.hpp"
#include "cli/rehearse/messages.hpp"

namespace cli::inline rehearse {

struct Work {
  std::size_t machines = 0;
  std::vector<double> expected;  // seconds for each part, to estimate the remaining time
  /// Runs in the sandbox. `group`: its control groups; `messages`: takes lines.
  std::function<void(const std::string& group, int messages)> work;
  /// Reads one line of the messages.
  std::function<std::optional<Doing>(const std::string& line)> hear;
};

/// Returns the signal that interrupted the work; 0: it came to its end.
int perform(const Work& work, Streams& streams);

struct Ending {
  int interrupted = 0;  // from `perform`
  std::string trouble;  // empty: none
  bool as_predicted = true;
};

/// Prints the result in its format. Returns the exit code: 0 all predictions were right, 1 one was wrong, 3 the
/// rehearsal failed, 128 + n interrupted by signal n.
ExitCode conclude(const Ending& ending, const std::string& format, const std::string& result, Streams& streams);

}  // namespace cli::inline rehearse
