// RLIMIT_DATA counts the heap, anonymous mappings and the stacks of threads, whether they were touched or not:
// https://man7.org/linux/man-pages/man2/getrlimit.2.html
//
// At the limit the process ends at once. An exception would have to pass destructors that allocate, and streams that
// take it for the end of their text. Files are written as a transaction, which survives a kill.
#include "cli/process/memory_limit.hpp"

#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <atomic>
#include <charconv>
#include <cstdint>
#include <new>
#include <optional>
#include <string>
#include <string_view>

#include "cli/console/error.hpp"

namespace cli::inline process {
namespace {

constexpr rlim_t kMegabyte = 1'000'000;
constexpr std::uint32_t kUsualMegabytes = 512, kLeastMegabytes = 64;
constexpr rlim_t kUncountedMegabytes = 20;  // the program's code, and the stack of its first thread

std::optional<rlimit> limit_before;
std::string last_words;

[[noreturn]] void end_at_limit() {
  static std::atomic_flag ending;
  while (ending.test_and_set()) pause();  // another thread says it
  [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, last_words.data(), last_words.size());
  _exit(number_of(ExitCode::bad_input));
}

std::uint32_t megabytes_in(std::string_view text) {
  if (text.empty()) return kUsualMegabytes;
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  if (error != std::errc() || end != text.end() || number < kLeastMegabytes)
    throw Error(ExitCode::bad_input,
                fmt::format("SWARMPLAN_MEMORY_MB is {}, and must be a number of megabytes, at least {}", text,
                            kLeastMegabytes));
  return number;
}

}  // namespace

void limit_memory(const char* megabytes) {
  const rlim_t most = megabytes_in(megabytes == nullptr ? "" : megabytes);
  const rlim_t bytes = (most - kUncountedMegabytes) * kMegabyte;
  rlimit data{}, addresses{};
  if (getrlimit(RLIMIT_DATA, &data) != 0 || getrlimit(RLIMIT_AS, &addresses) != 0) return;
  if (data.rlim_cur <= bytes || addresses.rlim_cur <= bytes) return;
  last_words = fmt::format(
      "swarmplan: this input needs more than {} MB of memory; give fewer or smaller files, or allow more with "
      "SWARMPLAN_MEMORY_MB={} [too-large]\n",
      most, 4 * most);
  const rlimit lower{bytes, data.rlim_max};
  if (setrlimit(RLIMIT_DATA, &lower) != 0) return;
  limit_before = data;
  std::set_new_handler(end_at_limit);
}

void lift_memory_limit() {
  if (limit_before) setrlimit(RLIMIT_DATA, &*limit_before);
}

}  // namespace cli::inline process
