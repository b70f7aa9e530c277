// Sentences that promise something, beside the command that shows whether it is true.
#include <doctest/doctest.h>

#include "tests/cli/given_stack.hpp"

namespace cli::test {

TEST_CASE("no manager is called spare while the managers reach each other only through a third") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("s.toml", "[a.x]\nmanagers = 2\n[b.x]\nmanagers = 2\n[c.x]\nmanagers = 1\n");
  REQUIRE(run({"simulate", spec, "--cut", "a:b", "--fail", "c"}).code == 1);
  const std::string said = GivenStack::words({"simulate", spec, "--cut", "a:b"});
  CHECK(has(said, "it depends on which one fails next"));
  CHECK_FALSE(has(said, "more managers may fail"));
  CHECK(has(GivenStack::words({"simulate", spec, "--cut", "a:b", "--fail", "b"}), "No further manager may fail"));
}

TEST_CASE("a goal on the application keeps a reserve of managers too") {
  const std::string spec = repository("examples/postgres/cluster.toml");
  REQUIRE(run({"simulate", spec, "--fail", "a-manager,fra.b"}).code == 1);
  for (const char* node : {"a-manager", "a-db"}) {
    const std::string said = GivenStack::words({"simulate", spec, "--fail", node, "--max", "node"});
    CHECK_MESSAGE(has(said, "may break application.zone"), said);
    CHECK_MESSAGE(!has(said, "NOT MET EVEN NOW"), said);
  }
  CHECK(has(GivenStack::words({"simulate", spec, "--max", "node"}), "but no manager"));
}

TEST_CASE("an answer that names the entry does not claim to count only managers") {
  const std::string spec = "[fra]\na = {managers = 1, loadbalancer = 1}\nb = {managers = 1}\nc = {managers = 1}\n";
  const std::string said = run({"simulate", "-", "--fail", "fra.a", "--max", "zone"}, spec).out;
  CHECK(has(said, "THE ENTRY STOPS"));
  CHECK(has(said, "services not checked"));
}

TEST_CASE("no manager is called spare after the loss of a zone if its own zone is not known") {
  const GivenStack given("  web: {image: x}\n");
  given.folder.write("places.csv", "host,zone\nw1,a\nw2,b\n");
  const std::string said = GivenStack::words({"report", "nodes.txt", "--places", "places.csv"});
  CHECK(has(said, "NOT KNOWN"));
  CHECK_MESSAGE(!has(said, "After the loss of one zone"), said);
}

TEST_CASE("a report does not deny the links of a spec with WireGuard") {
  CHECK(has(GivenStack::words({"report", repository("examples/edge/network.toml")}),
            "cuts of links, because with WireGuard only `simulate --cut` tries them"));
}

TEST_CASE("an imported spec that declares where the data is does not drift from its dump") {
  const std::string dump = repository("tests/fuzz/examples/live/shop.json"), spec = run({"import", dump}).out;
  REQUIRE(has(spec, "\"node\""));
  const Outcome drift = run({"drift", "-", dump}, spec);
  CHECK_MESSAGE(drift.code == 0, drift.out);
}

}  // namespace cli::test
