// A spec keeps its services off the managers by default, and the messages must say so when that leaves no node.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::services_on_managers_test {
namespace {

TEST_CASE("a pin to a manager gets a fix that works") {
  const std::string nodes = "[fra]\na = { managers = 3, workers = 2 }\n";
  for (const char* where : {"node.hostname == fra-a-manager-1", "node.role == manager", "node.role != worker"}) {
    const std::string spec = nodes + "[services.web]\nimage = 'web:1'\nwhere = '" + where + "'\n";
    CAPTURE(spec);
    const Outcome refused = run({"lint", "-"}, spec);
    CHECK(refused.code == 1);
    CHECK(has(refused.out, "write on = \"manager\""));
    CHECK(run({"lint", "-"}, spec + "on = 'manager'\n[defaults]\nmanagers = { availability = 'active' }\n").code == 0);
  }
}

TEST_CASE("the advice for services with data says that their nodes are drained") {
  const GivenStack given(
      "  a: {image: 'a:1', volumes: ['data1:/data'], deploy: {placement: {constraints: [node.role == manager]}}}\n"
      "  b: {image: 'b:1', volumes: ['data2:/data'], deploy: {placement: {constraints: [node.role == manager]}}}\n",
      "[goals]\napplication = { zone = 1 }\n");
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "it asks for a manager, and all managers are drained"));
}

}  // namespace
}  // namespace cli::test::services_on_managers_test
