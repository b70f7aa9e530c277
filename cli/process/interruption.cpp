#include "cli/process/interruption.hpp"

#include <unistd.h>

#include <csignal>

#include "cli/console/error.hpp"

namespace cli {
inline namespace process {
namespace {

std::string_view words_at_interruption;

extern "C" void stop_with_words(int /*signal*/) {
  [[maybe_unused]] const ssize_t written =
      write(STDERR_FILENO, words_at_interruption.data(), words_at_interruption.size());
  _exit(number_of(ExitCode::check_failed));
}

}  // namespace

void exit_when_interrupted(std::string_view words) {
  words_at_interruption = words;
  std::signal(SIGINT, stop_with_words);
  std::signal(SIGTERM, stop_with_words);
}

}  // namespace process
}  // namespace cli
