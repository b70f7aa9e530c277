// These tests check that migrate withholds steps that would harm data although they stop no task.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::held_back_test {
namespace {

std::string worker(const std::string& name, bool labelled = false) {
  return fmt::format(R"({{ hostname = "{}", role = "worker"{} }})", name,
                     labelled ? R"(, labels = { db = "true" })" : "");
}

std::string spec(const std::string& in_a, const std::string& in_b, const std::string& rest) {
  return fmt::format(
      "[fra]\na = {{ managers = 1, nodes = [{}] }}\nb = {{ managers = 1, nodes = [{}] }}\n"
      "c = {{ managers = 1, workers = 1 }}\n{}",
      in_a, in_b, rest);
}

Outcome migrate(const std::string& from, const std::string& to, const char* format = "json") {
  const TemporaryFolder folder;
  return run({"migrate", folder.write("from.toml", from), folder.write("to.toml", to), "--format", format});
}

Names withheld_nodes(const Outcome& outcome) {
  const nlohmann::json plan = nlohmann::json::parse(outcome.out);
  Names nodes;
  for (const nlohmann::json& withheld : plan["held_back"]) nodes.push_back(withheld["node"]);
  std::ranges::sort(nodes);
  return nodes;
}

TEST_CASE("the hosts of a declared quorum stay") {
  const std::string quorum = "[quorums.etcd]\nmembers = [\"{}\", \"{}\", \"fra-c-worker-1\"]\n";
  const std::string from = spec(worker("old1"), worker("old2"), fmt::format(fmt::runtime(quorum), "old1", "old2"));
  const std::string to = spec(worker("new1"), worker("new2"), fmt::format(fmt::runtime(quorum), "new1", "new2"));
  const Outcome outcome = migrate(from, to);
  CHECK(outcome.code == 1);
  CHECK(withheld_nodes(outcome) == Names{"old1", "old2"});
  CHECK(has(outcome.out, "it runs a member of the quorum etcd"));
}

const std::string kPinned =
    "[services.db]\nimage = \"postgres:17\"\nreplicas = 1\nwhere = \"node.labels.db == true\"\n"
    "volumes = [\"db:/var/lib/postgresql/data\"]\n";

TEST_CASE("a second node does not get the label of a pinned database") {
  const std::string from = spec(worker("w1", true), worker("w2"), kPinned);
  CHECK(withheld_nodes(migrate(from, spec(worker("w1"), worker("w2", true), kPinned))) == Names{"w1", "w2"});
  const Outcome joined = migrate(from, spec(worker("w1", true), worker("w2") + ", " + worker("w3", true), kPinned));
  CHECK(joined.code == 1);
  CHECK(withheld_nodes(joined) == Names{"w3"});
  CHECK(has(joined.out, "could then start there without its data"));
}

TEST_CASE("it does if all nodes reach the data") {
  const std::string shared = kPinned + "data = \"all\"\n";
  CHECK(migrate(spec(worker("w1", true), worker("w2"), shared), spec(worker("w1"), worker("w2", true), shared)).code ==
        0);
}

}  // namespace
}  // namespace cli::test::held_back_test
