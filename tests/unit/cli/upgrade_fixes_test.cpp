// Each problem that an upgrade of the engines uncovers must be printed with its fix.
#include <doctest/doctest.h>

#include <string>

#include "tests/support/outcome.hpp"

namespace cli::test::upgrade_fixes_test {

TEST_CASE("a weak part that only the new engine runs has its fix in maintain") {
  const std::string spec = R"([cluster]
engine = "20.10"
[fra.a]
managers = 1
nodes = [{ hostname = "g1", role = "worker", generic = { gpu = 1 } }]
[fra.b]
managers = 1
workers = 1
[fra.c]
managers = 1
workers = 1
[services.ml]
image = "box:1"
replicas = 1
reserve = { generic = { gpu = 1 } }
)";
  const Outcome outcome = run({"maintain", "-", "--engine", "29.1", "--format", "json"}, spec);
  CHECK(outcome.out.find("add a worker: fra-b-worker-2") != std::string::npos);
}

}  // namespace cli::test::upgrade_fixes_test
