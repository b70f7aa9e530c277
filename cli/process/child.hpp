#pragma once
// Runs one program beside this process, and moves its input and output without ever blocking.
#include <poll.h>
#include <sys/types.h>

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "cli/process/process.hpp"

namespace cli {
inline namespace process {

struct ChildOptions {
  /// If true, the system does not kill the program when this process is killed. Its input ends then in any case.
  bool outlives_us = false;
  /// If true, the program cannot open the terminal. Otherwise it is stopped when it reads from there.
  bool without_terminal = false;
};

class Child {
 public:
  /// Starts the program, and queues `command.input`. The caller watches the time limit. A program that cannot be
  /// started has ended with kCannotStart.
  explicit Child(const Command& command, ChildOptions options = {});
  /// Kills the program if it still runs.
  ~Child();
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  /// Queues bytes for the program's standard input.
  void send(std::string_view bytes);

  /// Closes that input as soon as the queue is empty.
  void end_input();

  /// Kills the program and its children.
  void kill() const;

  /// Writes and reads what the pipes allow now. Returns true once the program has ended.
  bool look_after();

  /// Adds the pipes that look_after() waits for.
  void watch(std::vector<pollfd>& pipes) const;

  /// The output grows as it arrives, and the caller may consume it. The code is set when the program has ended.
  Outcome& outcome() { return outcome_; }

 private:
  void write_input();
  void finish(int status);

  pid_t pid_ = -1;
  /// Both ends stay open here, so that writing to a program that has ended raises no SIGPIPE.
  std::array<int, 2> in_{-1, -1};
  int out_ = -1, err_ = -1;
  std::string queue_;
  std::size_t written_ = 0;
  bool input_ends_ = false;
  Outcome outcome_;
};

/// Waits until one of the pipes or sockets is ready, but only for a moment, because the end of a program is no event.
void wait_for_news(std::vector<pollfd> watched);

}  // namespace process
}  // namespace cli
