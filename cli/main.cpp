// Calls cli::run with the real streams.
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <optional>

#include "cli/console/colours.hpp"
#include "cli/console/links.hpp"
#include "cli/run.hpp"

namespace {

// Sanitizers look for leaks by ptrace, run a program that names the lines, and map terabytes.
#ifdef SWARMPLAN_SANITIZED
constexpr bool kMayRestrict = false;
#else
constexpr bool kMayRestrict = true;
#endif

/// Between 60 and 120: narrower, tables fall apart; wider, lines are hard to read.
std::optional<int> columns_of(int file) {
  if (isatty(file) == 0) return std::nullopt;
  winsize size{};
  if (ioctl(file, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return 80;
  return std::clamp<int>(size.ws_col, 60, 120);
}

}  // namespace

int main(int argc, char** argv) {
  std::ios::sync_with_stdio(false);
  const std::optional<int> columns_out = columns_of(STDOUT_FILENO), columns_err = columns_of(STDERR_FILENO);
  const auto colour = [](bool terminal) {
    return cli::wants_colour(std::getenv("NO_COLOR"), std::getenv("FORCE_COLOR"), terminal);
  };
  return cli::run({argv + 1, argv + argc},
                  {std::cin, std::cout, std::cerr, colour(columns_out.has_value()), colour(columns_err.has_value()),
                   columns_err.has_value(), columns_out, columns_err, kMayRestrict,
                   columns_out && cli::knows_links(std::getenv), kMayRestrict, isatty(STDIN_FILENO) != 0});
}
