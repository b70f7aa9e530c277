// The variables that `docker stack deploy` expands in a stack file.
#include "planner/base/docker/variables.hpp"

#include <doctest/doctest.h>

namespace planner::test::variables_test {

using planner::docker::variables_without_default;
using Names = std::vector<std::string>;

TEST_CASE("variables without a default are listed, whether deploy refuses them or inserts nothing") {
  CHECK(variables_without_default("${B:?set it} ${A?} $C ${D:-x} ${E} $C $$F ${G-} $H:-y") ==
        Names{"A", "B", "C", "E"});
  CHECK(variables_without_default("no dollar").empty());
  CHECK(variables_without_default("${UP}:/media/") == Names{"UP"});
  CHECK(variables_without_default("${A}$A ${A:-1}") == Names{"A"});
}

TEST_CASE("a variable behind millions of malformed ones is found") {
  std::string text;
  for (int i = 0; i < 2'000'000; ++i) text += "$ ";
  CHECK_FALSE(planner::docker::is_overlooked(text, 0));
  CHECK(planner::docker::is_overlooked(text + "$NAME", 0));
}

}  // namespace planner::test::variables_test
