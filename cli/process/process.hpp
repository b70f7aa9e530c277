#pragma once
// Finds other programs and runs them without a shell, several at once, each with a time limit.
#include <algorithm>
#include <string>
#include <vector>

namespace cli::inline process {

/// Returns the environment of this process, as entries of the form "KEY=value".
std::vector<std::string> own_environment();

/// Returns the value of one of those variables, or an empty string.
std::string own_variable(const char* name);

/// An executable file of that name in the folders of `path`, "/usr/bin:/bin"; empty if there is none.
std::string find_program(const std::string& path, const std::string& name);

/// The exit code of a child whose program cannot be started, as in shells.
constexpr int kCannotStart = 127;

struct Command {
  std::vector<std::string> argv;         // argv[0] is a path
  std::vector<std::string> environment;  // the complete environment, "KEY=value"
  std::string input = {};                // for its standard input
  double limit = 60;                     // seconds until the program and its children are killed
  std::string directory = {};            // working directory; empty: ours
  std::string input_file = {};           // in place of `input`; if unreadable, the program does not start
};

struct Outcome {
  int code = 0;  // 128 + n: killed by signal n; 127: could not start (`err` has the reason, if known)
  bool timed_out = false;
  std::string out;
  std::string err;

  bool ok() const { return code == 0 && !timed_out; }
};

/// Runs at most `at_once` commands at a time. Returns the outcomes in the order of the commands.
std::vector<Outcome> run_all(const std::vector<Command>& commands, std::size_t at_once = 8);

Outcome run_program(const Command& command);

/// Throws Error with the program's output unless it succeeded. `what`: "bootstrap.sh".
void expect_success(const Outcome& outcome, const std::string& what);

/// Seconds of a monotonic clock.
double now();

/// Sleeps. A signal may end it early.
void pause_for(double seconds);

/// Polls until `holds` returns true, the longer it takes the less often: each docker client that asks costs time that
/// the engines need. Returns false after `limit` seconds.
template <class Condition>
bool wait_until(double limit, Condition holds) {
  const double end = now() + limit;
  for (double pause = 0.2; !holds(); pause = std::min(1.0, pause * 1.3)) {
    if (now() >= end) return false;
    pause_for(pause);
  }
  return true;
}

}  // namespace cli::inline process
