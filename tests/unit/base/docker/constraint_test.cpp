#include "planner/base/docker/constraint.hpp"

#include <doctest/doctest.h>

#include <string>

namespace planner::test::constraint_test {

TEST_CASE("constraints are parsed as in swarmkit") {
  const auto plain = docker::parse_constraint("node.labels.zone==us.west.az-1");
  REQUIRE(plain);
  CHECK(plain->key == "node.labels.zone");
  CHECK(plain->equal);
  CHECK(plain->value == "us.west.az-1");
  const auto blanks = docker::parse_constraint("  node.role \t!=  manager ");
  REQUIRE(blanks);
  CHECK(blanks->key == "node.role");
  CHECK_FALSE(blanks->equal);
  CHECK(blanks->value == "manager");
  const auto inner = docker::parse_constraint("engine.labels.os == Debian GNU/Linux (12)");
  REQUIRE(inner);
  CHECK(inner->value == "Debian GNU/Linux (12)");
}

TEST_CASE("constraints that Swarm refuses are refused") {
  for (const char* bad : {"", "node.role", "node.role=manager", "node.role==", "==manager", "n==x", "1a==x", "-a==x",
                          "node/role==x", "a.b==x==y", "a.b==x!=y", "a.b!=x==y", "a.b==x,y", "a.b==x@y",
                          "a.b==\xc3\xa4", "a b==x", "a.b~=x", "a.b==#", "a.b==~"}) {
    CAPTURE(bad);
    CHECK_FALSE(docker::parse_constraint(bad));
  }
}

TEST_CASE("values are compared completely, ignoring case, without wildcards") {
  CHECK(docker::holds({"node.labels.zone", true, "US.west"}, "us.WEST"));
  CHECK_FALSE(docker::holds({"node.labels.zone", true, "us.*"}, "us.west"));
  CHECK_FALSE(docker::holds({"node.labels.zone", true, "us"}, ""));
  CHECK(docker::holds({"node.labels.zone", false, "us"}, ""));
}

TEST_CASE("label values that no constraint can equal are unusable") {
  for (const char* good : {"ssd", "us.west.az-1", "a b", "$(x)|*?+[]\\^/:_"}) CHECK(docker::is_label_value(good));
  for (const char* bad : {"", " ", " a", "a ", "a,b", "a=b", "a@b", "a#b", "~", "\"a\"", "'", "<", "\x01"})
    CHECK_FALSE(docker::is_label_value(bad));
}

}  // namespace planner::test::constraint_test
