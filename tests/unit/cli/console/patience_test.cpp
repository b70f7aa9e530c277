// The line that a command prints while it takes long.
#include "cli/console/patience.hpp"

#include <doctest/doctest.h>

#include <future>
#include <ostream>
#include <sstream>
#include <utility>

namespace cli::test::patience_test {
namespace {

/// Keeps what is written, and tells when the first line is complete.
struct Screen : std::stringbuf {
  std::promise<void> written;
  bool complete = false;
  int sync() override {
    if (!std::exchange(complete, true)) written.set_value();
    return 0;
  }
};

TEST_CASE("on a terminal it says what takes long, and takes it back") {
  Screen screen;
  std::istringstream in;
  std::ostringstream out;
  std::ostream err(&screen);
  Streams streams{in, out, err, false, false, true};
  {
    const Patience patience(streams, "judging 2 files", std::chrono::milliseconds(1));
    screen.written.get_future().wait();
  }
  CHECK(screen.str().starts_with("\rjudging 2 files: "));
  CHECK(screen.str().ends_with("\r\x1b[K"));
}

TEST_CASE("elsewhere it is silent") {
  std::istringstream in;
  std::ostringstream out, err;
  Streams streams{in, out, err};
  { const Patience patience(streams, "judging 2 files", std::chrono::milliseconds(0)); }
  CHECK(err.str().empty());
}

}  // namespace
}  // namespace cli::test::patience_test
