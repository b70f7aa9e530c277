#include "cli/rehearse/stage.hpp"

#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include <array>
#include <string_view>

#include "cli/console/colours.hpp"
#include "cli/rehearse/leftovers.hpp"
#include "cli/rehearse/progress.hpp"
#include "cli/rehearse/sandbox.hpp"

namespace cli::inline rehearse {
namespace {

volatile sig_atomic_t caught = 0;

/// Records signals that would end the program, while it exists.
struct Signals {
  static constexpr std::array<int, 4> kAll{SIGINT, SIGTERM, SIGHUP, SIGQUIT};
  std::array<struct sigaction, kAll.size()> before{};

  Signals() {
    caught = 0;
    struct sigaction note {};
    note.sa_handler = [](int signal) { caught = signal; };
    for (std::size_t i = 0; i < kAll.size(); ++i) sigaction(kAll[i], &note, &before[i]);
  }
  ~Signals() {
    for (std::size_t i = 0; i < kAll.size(); ++i) sigaction(kAll[i], &before[i], nullptr);
  }
  Signals(const Signals&) = delete;
  Signals& operator=(const Signals&) = delete;
};

struct Listener {
  const Work& work;
  Progress& progress;
  std::string rest = {};

  void take(std::string_view text) {
    rest += text;
    for (std::size_t end = rest.find('\n'); end != std::string::npos; end = rest.find('\n')) {
      if (const auto doing = work.hear(rest.substr(0, end))) progress.doing(doing->part, doing->what);
      rest.erase(0, end + 1);
    }
  }
};

/// Reads until the end of the messages or a signal.
void listen(int messages, Listener& listener) {
  std::array<char, 4096> buffer;
  while (caught == 0) {
    pollfd end{messages, POLLIN, 0};
    const int news = poll(&end, 1, 500);
    listener.progress.tick();
    if (news <= 0) continue;
    const ssize_t got = read(messages, buffer.data(), buffer.size());
    if (got == 0) return;
    if (got > 0) listener.take({buffer.data(), static_cast<std::size_t>(got)});
  }
}

}  // namespace

int perform(const Work& work, Streams& streams) {
  const Signals signals;
  Claim mine;  // destroyed last
  claim(mine);
  raise_arp_limits(mine, work.machines);
  Sandbox sandbox;
  streams.out.flush();
  streams.err.flush();
  Progress progress(streams.err, streams.terminal_err, work.expected);
  open_sandbox(sandbox, [&](int messages) { work.work(mine.id, messages); });
  Listener listener{work, progress};
  listen(sandbox.messages, listener);
  progress.end();
  close_sandbox(sandbox);
  return caught;
}

ExitCode conclude(const Ending& ending, const std::string& format, const std::string& result, Streams& streams) {
  if (ending.interrupted != 0) {
    tell(streams, "swarmplan: interrupted; everything was cleaned up\n");
    return exit_code_of_signal(ending.interrupted);
  }
  if (!ending.trouble.empty()) tell(streams, "swarmplan: {}\n", Lines{ending.trouble});
  if (format == "text")
    print(streams, result, Look::report);
  else
    print(streams, result);
  if (!ending.trouble.empty()) return ExitCode::machine;
  return exit_code_of_check(ending.as_predicted);
}

}  // namespace cli::inline rehearse
