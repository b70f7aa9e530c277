#include "cli/process/process.hpp"

#include <fmt/format.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <list>

#include "cli/console/error.hpp"
#include "cli/process/child.hpp"

// POSIX leaves this declaration to the program, and only some systems have it in a header.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace cli::inline process {
namespace {

struct Running {
  std::size_t number;
  double end;
  Child child;

  Running(const Command& command, std::size_t position) : number(position), end(now() + command.limit), child(command) {
    child.end_input();
  }
};

/// Returns whether the process has exited; its outcome is then complete.
bool look_after(Running& running, Outcome& outcome) {
  if (now() >= running.end) {
    running.child.outcome().timed_out = true;
    running.child.kill();
  }
  if (!running.child.look_after()) return false;
  outcome = std::move(running.child.outcome());
  return true;
}

}  // namespace

std::vector<std::string> own_environment() {
  std::vector<std::string> entries;
  for (char** entry = environ; *entry != nullptr; ++entry) entries.emplace_back(*entry);
  return entries;
}

std::string own_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

std::string find_program(const std::string& path, const std::string& name) {
  for (std::size_t start = 0; start <= path.size();) {
    const std::size_t end = std::min(path.find(':', start), path.size());
    const std::string file = path.substr(start, end - start) + "/" + name;
    std::error_code failed;
    if (file.front() == '/' && std::filesystem::is_regular_file(file, failed) && access(file.c_str(), X_OK) == 0)
      return file;
    start = end + 1;
  }
  return "";
}

std::vector<Outcome> run_all(const std::vector<Command>& commands, std::size_t at_once) {
  std::vector<Outcome> outcomes(commands.size());
  std::list<Running> running;
  std::size_t next = 0;
  while (next < commands.size() || !running.empty()) {
    for (; next < commands.size() && running.size() < at_once; ++next) running.emplace_back(commands[next], next);
    std::vector<pollfd> pipes;
    for (const Running& each : running) each.child.watch(pipes);
    wait_for_news(std::move(pipes));
    std::erase_if(running, [&](Running& each) { return look_after(each, outcomes[each.number]); });
  }
  return outcomes;
}

Outcome run_program(const Command& command) { return run_all({command}, 1).front(); }

void expect_success(const Outcome& outcome, const std::string& what) {
  if (outcome.ok()) return;
  throw Error(ExitCode::machine, Message("{} {}:\n{}{}", what,
                                         outcome.timed_out ? "did not end" : fmt::format("ended with {}", outcome.code),
                                         Lines{outcome.out}, Lines{outcome.err}));
}

double now() {
  timespec time{};
  clock_gettime(CLOCK_MONOTONIC, &time);
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) * 1e-9;
}

void pause_for(double seconds) {
  const auto whole = static_cast<time_t>(seconds);
  const timespec time{whole, static_cast<long>((seconds - static_cast<double>(whole)) * 1e9)};
  nanosleep(&time, nullptr);
}

}  // namespace cli::inline process
