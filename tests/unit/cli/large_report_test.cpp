// An earlier report that is too large for --against is refused as a report, and not as a dump.
#include <doctest/doctest.h>

#include <string>

#include "planner/base/text/sources.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::large_report_test {
namespace {

TEST_CASE("an earlier report that is too large is called a report") {
  const std::string name(2 * planner::text::kLargestInput + (1 << 20), 'a');
  const std::string report = R"({"cluster": {"topology": "centralized", "name": ")" + name + "\"}}";
  const Outcome outcome = run({"report", repository("examples/lopsided.toml"), "--against", "-"}, report);
  CHECK(outcome.code == 2);
  CHECK_MESSAGE(outcome.err.find("this report is too large") != std::string::npos, outcome.err.substr(0, 300));
}

}  // namespace
}  // namespace cli::test::large_report_test
