// These tests cover a heartbeat period that is too short for the loss of one domain's managers. They check the
// condition, the finding, and the commands that set the period. tests/bench/heartbeat_on_engines shows the harm
// and the fix on real engines.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"
#include "tests/unit/cli/swarm_dump.hpp"

namespace cli::test::healthy_nodes_test {
namespace {

std::string zones(int a, int b, int c, int workers = 1) {
  return fmt::format(
      "[fra]\na = {{ managers = {0}, workers = {3} }}\nb = {{ managers = {1}, workers = {3} }}\n"
      "c = {{ managers = {2}, workers = {3} }}\n",
      a, b, c, workers);
}

std::string fix_for(const std::string& file) {
  const nlohmann::json linted = GivenStack::json_of({"lint", file});
  for (const nlohmann::json& finding : linted["findings"])
    if (finding["rule"] == "healthy-nodes-marked-down") return finding["help"];
  return "";
}

bool has_condition(const nlohmann::json& application) {
  return has(application["only_if"].dump(), "tasks on healthy nodes");
}

TEST_CASE("the finding and the condition go together, and the heartbeat grows with the managers") {
  const GivenStack given("");
  const std::string longer = "[network]\ndispatcher_heartbeat = \"10s\"\n";
  const std::vector<std::pair<std::string, std::string>> cases{
      {zones(1, 1, 1), ""},          {zones(2, 2, 1), "\"10s\""},          {zones(3, 2, 2), "\"10s\""},
      {longer + zones(3, 2, 2), ""}, {longer + zones(4, 3, 2), "\"15s\""}, {zones(3, 1, 1), ""},  // Zone a is fatal.
      {zones(2, 2, 1, 0), ""}};                                                                   // No worker exists.
  for (const auto& each : cases) {
    INFO(each.first);
    const auto& [spec, needed] = each;
    given.folder.write("cluster.toml", spec);
    CHECK(fix_for("cluster.toml").empty() == needed.empty());
    CHECK(has(fix_for("cluster.toml"), needed));
    CHECK(has_condition(GivenStack::application({"cluster.toml"})) != needed.empty());
    CHECK(has(GivenStack::words({"report", "cluster.toml", "--details"}), "Set dispatcher_heartbeat") !=
          needed.empty());
  }
}

TEST_CASE("the finding is a hint unless a goal on the application covers such a loss") {
  const GivenStack given("");
  const auto fails_with = [&](const std::string& goal) {
    given.folder.write("cluster.toml", zones(2, 2, 1) + "[goals]\n" + goal + "\n");
    return run({"lint", "cluster.toml", "--fail-on", "warning"}).code;
  };
  CHECK(fails_with("") == 0);
  CHECK(fails_with("survive = { zone = 1 }") == 0);
  CHECK(fails_with("application = { node = 1 }") == 0);
  CHECK(fails_with("application = { zone = 1 }") == 1);
  CHECK(fails_with("availability = 99\n[availability]\nnode = { p = 0.001 }") == 0);
  CHECK(fails_with("availability = 99\n[availability]\nzone = { p = 0.001 }") == 1);
}

TEST_CASE("the losses that a goal names count together") {
  const GivenStack given("");
  const std::string five = zones(1, 1, 1) + "d = { managers = 1 }\ne = { managers = 1 }\n";
  given.folder.write("cluster.toml", five);
  CHECK(fix_for("cluster.toml").empty());
  for (const char* goal : {"node", "zone"}) {
    given.folder.write("cluster.toml", fmt::format("{}[goals]\nsurvive = {{ {} = 2 }}\n", five, goal));
    CHECK(has(fix_for("cluster.toml"), "10s"));
  }
}

TEST_CASE("a simulation has the condition only if it takes several managers") {
  const GivenStack given("");
  given.folder.write("cluster.toml", zones(2, 2, 1));
  CHECK(has_condition(GivenStack::json_of({"simulate", "cluster.toml", "--fail", "fra.a"})["application"]));
  CHECK_FALSE(has_condition(GivenStack::json_of({"simulate", "cluster.toml", "--fail", "fra.c"})["application"]));
  CHECK(has(GivenStack::words({"simulate", "cluster.toml", "--fail", "fra.c", "--fail", "fra-a-manager-1"}),
            "only if you set the heartbeat to 10 s: with 5 s, the loss of 2 managers at once may also restart tasks"));
}

TEST_CASE("a running Swarm gets the command, unless its heartbeat is long enough") {
  const GivenStack given("");
  for (const int heartbeat : {5, 10}) {
    nlohmann::json dump = swarm_dump(nlohmann::json::object(), 5);
    dump.push_back(swarm_settings(heartbeat));
    given.folder.write("swarm.json", dump.dump());
    CHECK(has(fix_for("swarm.json"), "docker swarm update --dispatcher-heartbeat 10s") == (heartbeat == 5));
  }
}

TEST_CASE("suggest sets the heartbeat however [network] is written, and migrate says how to apply it") {
  const GivenStack given("");
  for (const std::string network : {"", "[network]\n", "[network]  # ours\nmtu = 1450\n", "network.mtu = 1450\n",
                                    "network = {}\n", "network = { mtu = 1450 }\n", "[network]\r\nmtu = 1450\r\n",
                                    "[network]\ndispatcher_heartbeat = \"3s\"  # quick\n"})
    for (const std::string& layout : {zones(3, 1, 1), zones(2, 2, 1)}) {
      INFO(network, layout);
      given.folder.write("cluster.toml", network + layout);
      const std::string better = run({"suggest", "cluster.toml", "--format", "toml"}).out;
      given.folder.write("better.toml", better);
      CHECK(GivenStack::application({"better.toml"})["heartbeat"]["seconds"] == 10);
      CHECK(run({"suggest", "better.toml", "--format", "toml"}).out == better);
      CHECK(GivenStack::json_of({"suggest", "cluster.toml"})["dispatcher_heartbeat_s"] == 10);
      CHECK(has(GivenStack::words({"migrate", "cluster.toml", "better.toml"}), "--dispatcher-heartbeat 10s"));
    }
}

TEST_CASE("drift compares a heartbeat that the spec states") {
  const GivenStack given("");
  for (const int heartbeat : {5, 10}) {
    nlohmann::json dump = swarm_dump(nlohmann::json::object());
    dump.push_back(swarm_settings(heartbeat));
    given.folder.write(fmt::format("{}.json", heartbeat), dump.dump());
  }
  given.folder.write("cluster.toml", run({"import", "10.json"}).out);
  CHECK_FALSE(has(GivenStack::words({"drift", "cluster.toml", "10.json"}), "heartbeat"));
  CHECK(has(GivenStack::words({"drift", "cluster.toml", "5.json"}), "docker swarm update --dispatcher-heartbeat 10s"));
}

}  // namespace
}  // namespace cli::test::healthy_nodes_test
