// On the world map, a line joins a dot to its name if the name does not fit beside it.
#include <doctest/doctest.h>

#include <regex>
#include <string>

#include "tests/support/outcome.hpp"

namespace cli::test::map_labels_test {

TEST_CASE("the first site of a crowded map has a line to its name") {
  const std::string svg = run({"diagram", repository("examples/edge/cluster.toml"), "--format", "svg"}).out;
  std::smatch dot;
  REQUIRE(std::regex_search(svg, dot, std::regex("<circle class=\"dot\" cx=\"([0-9]+)\" cy=\"([0-9]+)\"")));
  CHECK(svg.find("<path class=\"leader\" d=\"M" + dot.str(1) + " " + dot.str(2) + "L") != std::string::npos);
}

}  // namespace cli::test::map_labels_test
