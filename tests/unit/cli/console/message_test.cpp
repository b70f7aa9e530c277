// Text from outside in messages to a terminal.
#include "cli/console/message.hpp"

#include <doctest/doctest.h>

#include "tests/support/outcome.hpp"

namespace cli::test::message_test {

TEST_CASE("texts in a message cannot begin a line or steer a terminal") {
  const std::string name = "a\x1b[31m\nwrote b\xC2\x9B\xE2\x80\xAE";
  const std::string shown = "a<U+001B>[31m<U+000A>wrote b<U+009B><U+202E>";
  CHECK(Message("{}: {} of {}\n", name, 1, 2.5).text() == shown + ": 1 of 2.5\n");
  CHECK(Message("{}", Message("{}\n", name)).text() == shown + "\n");
  CHECK(Message("{}", Lines{"a\x1b\nb"}).text() == "a<U+001B>\nb");
}

TEST_CASE("names on the command line reach the terminal in this form") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("cluster.toml", "[fra.a]\nmanagers = 1\n");
  for (const std::vector<std::string>& arguments :
       std::vector<std::vector<std::string>>{{"plan", spec, "-o", folder.file("\x1b[2J")},
                                             {"plan", "\x1b[2J"},
                                             {"\x1b[2J"},
                                             {"init", folder.file("\x1b[2J.toml")},
                                             {"explain", "\x1b[2J"},
                                             {"report", spec, "--format", "\x1b[2J"},
                                             {"report", spec, "--\x1b[2J"},
                                             {"lint", spec, "--write-baseline", folder.file("\x1b[2J.txt")},
                                             {"simulate", spec, "--fail", "\x1b[2J"}}) {
    const Outcome outcome = run(arguments);
    CAPTURE(arguments.front());
    CHECK(outcome.err.find("<U+001B>[2J") != std::string::npos);
    CHECK(outcome.err.find('\x1b') == std::string::npos);
  }
}

}  // namespace cli::test::message_test
