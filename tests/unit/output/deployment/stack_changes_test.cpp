// `stack --explain`: what the stack has besides the compose file, and for whom.
#include <doctest/doctest.h>

#include "tests/support/outcome.hpp"

namespace cli::test::stack_changes_test {

TEST_CASE("what the stack adds is listed with its services, and what the file says itself is not") {
  const TemporaryFolder folder;
  folder.write("compose.yml",
               "services:\n"
               "  a: {image: 'a:1'}\n"
               "  b: {image: 'b:1', deploy: {mode: global, update_config: {parallelism: 2, delay: 5s}}}\n");
  const std::string spec =
      folder.write("cluster.toml", "[stack]\ncompose = \"compose.yml\"\n[fra]\na = { managers = 1, workers = 2 }\n");
  const Outcome outcome = run({"stack", spec, "--explain"});
  CAPTURE(outcome.out);
  const auto has = [&](const char* line) { return outcome.out.find(line) != std::string::npos; };
  CHECK(has("\n  a: placement.constraints: node.labels.role == worker\n"));
  CHECK(has(
      "\n  a: update_config: parallelism: 1, delay: 10s, failure_action: rollback, monitor: 30s, order: stop-first\n"));
  CHECK(has("\n  b: update_config: failure_action: rollback, monitor: 30s, order: stop-first\n"));
  CHECK(has(
      "\n  every service: rollback_config: parallelism: 1, failure_action: pause, monitor: 30s, order: stop-first\n"));
}

}  // namespace cli::test::stack_changes_test
