// A running Swarm as a layout: places from labels and host names, the managers that can vote, and the quorum from now
// on.
#include "planner/input/live/live_cluster.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <random>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/commands/pipeline/draw_diagram.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/rehearse.hpp"
#include "planner/commands/pipeline/rehearse_network.hpp"
#include "planner/input/live/read_dump.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::live_cluster_test {
namespace {

using Label = std::pair<std::string, std::string>;

live::Places places_of(const std::vector<TestNode>& nodes, const model::PlaceLabels& request = {}) {
  return live::find_places(*live::read_dump(dump_of(nodes), "nodes.json").dump, request);
}

model::Cluster cluster_of(const std::vector<TestNode>& nodes, const model::PlaceLabels& request = {}) {
  const live::Swarm dump = *live::read_dump(dump_of(nodes), "nodes.json").dump;
  return live::make_cluster(dump, live::find_places(dump, request));
}

std::vector<std::string> ids_of(const model::Cluster& cluster) {
  std::vector<std::string> ids;
  for (const model::FailureDomain& domain : cluster.topology.domains) ids.push_back(domain.level + " " + domain.id);
  return ids;
}

nlohmann::json report(const std::string& dump, const model::PlaceLabels& places = {}) {
  model::InputFiles inputs;
  inputs.places = places;
  const pipeline::Printed printed = pipeline::print(dump, "nodes.json", "report-json", inputs);
  REQUIRE(printed.valid);
  return nlohmann::json::parse(printed.content);
}

TEST_CASE("common labels give the places") {
  using Ids = std::vector<std::string>;
  CHECK(ids_of(cluster_of({{"a", true, {{"zone", "x"}}}, {"b", true, {{"zone", "y"}}}})) == Ids{"zone x", "zone y"});
  CHECK(ids_of(cluster_of({{"a", true, {{"datacenter", "x"}, {"rack", "1"}}}})) == Ids{"zone x", "rack 1"});
  CHECK(ids_of(cluster_of({{"a", true, {{"datacenter", "x"}, {"zone", "1"}}}})) == Ids{"region x", "zone 1"});
  CHECK(ids_of(cluster_of({{"a", true, {{"group", "web"}, {"zone", "1"}}}})) == Ids{"zone 1"});
  CHECK(ids_of(cluster_of({{"a", true, {{"region", "eu"}}}})) == Ids{"region eu"});
  CHECK(ids_of(cluster_of({{"a", true, {{"owner", "me"}}}})).empty());
}

TEST_CASE("a zone of the same name in two regions is two zones") {
  const model::Cluster cluster = cluster_of({{"a", true, {{"region", "eu"}, {"zone", "az-1"}}},
                                             {"b", true, {{"region", "us"}, {"zone", "az-1"}}},
                                             {"c", true, {{"region", "us"}, {"zone", "az-2"}}}});
  CHECK(ids_of(cluster) ==
        std::vector<std::string>{"region eu", "zone eu.az-1", "region us", "zone us.az-1", "zone az-2"});
}

TEST_CASE("the labels that swarmplan sets give back the layout") {
  const auto labels = [](const std::string& group, const std::string& region, const std::string& zone) {
    return std::vector<Label>{
        {"group", group}, {"region", region}, {"zone", zone}, {"rack", zone}, {"role", "manager"}};
  };
  const model::Cluster cluster = cluster_of({{"a", true, labels("us", "us.west", "us.west.az-1")},
                                             {"b", true, labels("us", "us.east", "us.east.az-1")},
                                             {"c", true, labels("fra", "fra", "fra.a")}});
  CHECK(ids_of(cluster) == std::vector<std::string>{"region fra", "zone fra.a", "group us", "region us.east",
                                                    "zone us.east.az-1", "region us.west", "zone us.west.az-1"});
}

TEST_CASE("a node without the outermost label has no place, and is in no failure domain") {
  const model::Cluster cluster = cluster_of({{"a", true, {{"region", "eu"}, {"zone", "1"}}},
                                             {"b", true, {{"zone", "1"}}},
                                             {"c", false, {}},
                                             {"d", false, {{"region", "eu"}}}});
  REQUIRE(cluster.live);
  std::vector<std::string> unplaced;
  for (const model::NodeIndex node : cluster.live->unplaced) unplaced.push_back(cluster.topology.nodes[node].id);
  CHECK(unplaced == std::vector<std::string>{"b", "c"});
  CHECK(ids_of(cluster) == std::vector<std::string>{"region eu", "zone 1"});
  CHECK(model::nodes_of(cluster.topology, cluster.topology.domains[model::DomainIndex(0)]).size() == 2);
  CHECK(model::nodes_of(cluster.topology, cluster.topology.domains[model::DomainIndex(1)]).size() == 1);
}

TEST_CASE("places as the user asks") {
  const std::vector<TestNode> nodes{{"fsn1-mgr-1", true, {{"hall", "A"}, {"zone", "x"}}},
                                    {"nbg1-mgr-2", true, {{"hall", "B"}}},
                                    {"other", false, {}}};
  CHECK(ids_of(cluster_of(nodes, {{"zone=hall"}, ""})) == std::vector<std::string>{"zone A", "zone B"});
  const model::Cluster by_name = cluster_of(nodes, {{"zone={1}"}, R"((\w+)-\w+-\d+)"});
  CHECK(ids_of(by_name) == std::vector<std::string>{"zone fsn1", "zone nbg1"});
  CHECK(by_name.live->unplaced.size() == 1);
  const auto error = [&](std::vector<std::string> by, std::string hosts) {
    return places_of(nodes, {std::move(by), std::move(hosts)}).error;
  };
  CHECK(error({"zone"}, "").find("KIND=LABEL") != std::string::npos);
  CHECK(error({"zones=a"}, "").find("did you mean zone?") != std::string::npos);
  CHECK(error({"zone=a", "zone=b"}, "").find("twice") != std::string::npos);
  CHECK(error({"zone={1}"}, "").find("--hosts") != std::string::npos);
  CHECK(error({"zone={1}"}, "(").find("not a regular expression") != std::string::npos);
  CHECK(error({"group=a"}, "").find("region") != std::string::npos);
  CHECK(error({}, "a").find("--by") != std::string::npos);
}

TEST_CASE("nodes with one name, or with none that a shell takes, are called by their ids") {
  const auto names = [](std::vector<TestNode> nodes) {
    std::vector<std::string> result;
    for (const model::Node& node : cluster_of(nodes).topology.nodes) result.push_back(node.id);
    return result;
  };
  CHECK(names({{"a"}, {"b"}}) == std::vector<std::string>{"a", "b"});
  CHECK(names({{"$(reboot)"}, {"b"}}) == std::vector<std::string>{"b", "node-1"});
}

TEST_CASE("a dead manager counts in the majority and cannot vote") {
  const nlohmann::json json = report(dump_of({{"a", true, {{"zone", "1"}}},
                                              {"b", true, {{"zone", "1"}}},
                                              {"c", true, {{"zone", "2"}}, true},
                                              {"d", true, {}},
                                              {"e", false, {{"zone", "2"}}}}));
  CHECK(json["live"] == nlohmann::json::parse(R"({"managers":4,"reachable":3,"down":["c"],"spare":0,"quorum":true,
    "unplaced":["d"],"placed_by":{"zone":"zone"}})"));
  CHECK(json["quorum"]["survives"]["node"] == 0);
  CHECK(json["quorum"]["survives"]["zone"] == 0);
  CHECK(json["quorum"]["cut_sets"]["zone"]["sets"] == nlohmann::json::parse(R"([["1"]])"));
}

TEST_CASE("a Swarm without a quorum is reported as such") {
  const std::string dump = dump_of({{"a", true}, {"b", true, {}, true}, {"c", true, {}, true}});
  const nlohmann::json json = report(dump);
  CHECK(json["live"]["quorum"] == false);
  CHECK(json["live"]["spare"] == 0);
  CHECK(json["quorum"]["cut_sets"]["node"]["smallest"] == 0);
  const pipeline::Printed text = pipeline::print(dump, "nodes.json", "report-text-details");
  CHECK(text.content.find("THIS SWARM HAS NO QUORUM: 1 of 3 managers is up, and 2 are needed.") != std::string::npos);
  CHECK(text.content.find("docker swarm init --force-new-cluster") != std::string::npos);
}

// Every loss of places is tried, on random Swarms with managers down.
TEST_CASE("findings on nodes that are down count what runs tasks, and advise what works") {
  const std::vector<text::Finding> workers =
      judge_file({"nodes.json", dump_of({{"m", true}, {"a", false, {}, true}, {"b", false, {}, false, "drain"}})});
  REQUIRE(only(workers, "worker-down").size() == 1);
  CHECK(only(workers, "worker-down")[0].message == "a is down: 0 of 2 workers run tasks");
  const std::vector<text::Finding> managers =
      judge_file({"nodes.json", dump_of({{"a", true}, {"b", true, {}, true}, {"c", true, {}, true}})});
  REQUIRE(only(managers, "manager-down").size() == 1);
  CHECK(only(managers, "manager-down")[0].help.starts_with(
      "start b or c, or repair the network; only if none of them can ever return: switch them off, then run on a and "
      "on no other manager: docker swarm init --force-new-cluster"));
}

TEST_CASE("nobody is sent to force a new cluster on an autolocked Swarm") {
  const std::string dump = dump_of({{"a", true}, {"b", true, {}, true}, {"c", true, {}, true}});
  const std::size_t end = dump.rfind(']');
  const std::string locked = dump.substr(0, end) +
                             R"(, { "RootRotationInProgress": false,
                                    "Spec": { "EncryptionConfig": { "AutoLockManagers": true } } }])";
  const std::vector<text::Finding> plain = only(judge_file({"nodes.json", dump}), "manager-down");
  const std::vector<text::Finding> of_locked = only(judge_file({"nodes.json", locked}), "manager-down");
  REQUIRE((plain.size() == 1 && of_locked.size() == 1));
  CHECK(plain[0].help.find("--force-new-cluster") != std::string::npos);
  CHECK(of_locked[0].help.find("--force-new-cluster") == std::string::npos);
  const std::string force = "docker swarm init --force-new-cluster";
  CHECK(pipeline::print(dump, "nodes.json", "report-text-details").content.find(force) != std::string::npos);
  const std::string report = pipeline::print(locked, "nodes.json", "report-text-details").content;
  CHECK(report.find(force) == std::string::npos);
  CHECK(report.find("make a new Swarm") != std::string::npos);
}

TEST_CASE("what survives from now on agrees with brute force") {
  std::mt19937 random(5);
  for (int round = 0; round < test::cases(300); ++round) {
    std::vector<TestNode> nodes;
    const int managers = 1 + static_cast<int>(random() % 9), zones = 1 + static_cast<int>(random() % 4);
    int up = 0;
    std::vector<int> in_zone(at(zones), 0);
    for (int i = 0; i < managers; ++i) {
      const int zone = static_cast<int>(random() % at(zones));
      const bool down = random() % 4 == 0;
      nodes.push_back({"m" + std::to_string(i), true, {{"zone", "z" + std::to_string(zone)}}, down});
      if (!down) ++up, ++in_zone[at(zone)];
    }
    for (int zone = 0; zone < zones; ++zone)
      nodes.push_back({"w" + std::to_string(zone), false, {{"zone", "z" + std::to_string(zone)}}});
    int survives = zones;  // the largest k such that every loss of k zones leaves a majority
    for (unsigned lost = 0; lost < 1U << zones; ++lost) {
      int left = up, size = 0;
      for (int zone = 0; zone < zones; ++zone)
        if ((lost >> zone) & 1U) left -= in_zone[at(zone)], ++size;
      if (left < managers / 2 + 1) survives = std::min(survives, std::max(size - 1, 0));
    }
    const std::optional<quorum::Quorum> quorum = quorum::count_quorum(cluster_of(nodes));
    REQUIRE(quorum);
    CAPTURE(dump_of(nodes));
    CHECK(quorum::find_level(*quorum, "zone")->survives == survives);
    CHECK(quorum->up == up);
    CHECK(quorum::find_level(*quorum, "node")->survives == std::max(0, up - managers / 2 - 1));
  }
}

TEST_CASE("the order of the dump does not matter") {
  std::vector<TestNode> nodes{{"a", true, {{"zone", "1"}}},
                              {"b", true, {{"zone", "2"}}},
                              {"c", true, {{"zone", "1"}}, true},
                              {"d", false, {{"zone", "2"}}},
                              {"e", false, {}}};
  const std::string first = pipeline::draw_diagram(dump_of(nodes), "n.json", {}, "mermaid").content;
  std::ranges::reverse(nodes);
  CHECK(pipeline::draw_diagram(dump_of(nodes), "n.json", {}, "mermaid").content == first);
}

TEST_CASE("commands that need a spec say so") {
  const std::string dump = dump_of({{"a", true}});
  for (const char* emitter : {"stack-yaml", "labels-sh", "bootstrap-sh"}) {
    const pipeline::Printed printed = pipeline::print(dump, "n.json", emitter);
    CHECK_FALSE(printed.valid);
    REQUIRE(printed.findings.size() == 1);
    CHECK(printed.findings[0].message.find("needs a spec") != std::string::npos);
  }
  CHECK(pipeline::plan(dump, "n.json").findings.at(0).message.find("plan needs a spec") != std::string::npos);
  const pipeline::PlannedNetworkRehearsal rehearsal = pipeline::plan_network_rehearsal(dump, "n.json", {});
  CHECK(rehearsal.findings.at(0).message.find("rehearse needs a spec") != std::string::npos);
}

TEST_CASE("a dump is rehearsed with every node up") {
  const std::string dump =
      dump_of({{"a", true, {{"zone", "1"}}}, {"b", true, {{"zone", "2"}}, true}, {"c", true, {{"zone", "3"}}}});
  pipeline::RehearsalQuestion question;
  question.fail = {"1"};
  const pipeline::PlannedRehearsal planned = pipeline::plan_rehearsal(dump, "n.json", question);
  for (const text::Finding& finding : planned.findings) FAIL_CHECK(finding.message);
  for (const model::QuestionError& error : planned.errors) FAIL_CHECK(error.what);
  CHECK(planned.plan.engines.size() == 3);
  CHECK(planned.plan.drills.size() == 1);
  REQUIRE_FALSE(planned.plan.notes.empty());
  CHECK(planned.plan.notes.back() == "Every node was booted, also b, which is down in the snapshot.");
}

TEST_CASE("a table of the user gives places") {
  const std::vector<TestNode> nodes{{"a", true}, {"b", true}, {"c", true}};
  const auto places_by = [&](const std::string& table) { return places_of(nodes, {{}, "", "t.csv", table}); };
  const live::Places places = places_by("Host;Zone;Region\r\n# ours\r\na;\"1\";eu\r\nid-b; 2 ;eu\r\n");
  CHECK(places.error == "");
  CHECK(places.locations ==
        std::vector{live::Location{"", "eu", "1", ""}, live::Location{"", "eu", "2", ""}, live::Location()});
  CHECK(places_by("host  zone\n a   1\n\nb 2").locations.at(1) == live::Location{"", "", "2", ""});
  CHECK(places_by("host,zone\na,1,2\n").error == "--places t.csv: line 2 has 3 values, and the first line names 2");
  CHECK(places_by("host,zone\na,1\na,2\n").error == "--places t.csv: line 3: a has a line already");
  for (const char* wrong : {"", "a,1\n", "host\n", "host,zone,zone\n", "region,zone\na,1\n"})
    CHECK(places_by(wrong).error.find("name") != std::string::npos);
  CHECK(places_by("host,zone\na,1\nb,1\ncc,1\n").error == "--places t.csv: no node is called cc, and c has no line");
  CHECK(places_by("host,zone\na,1\nb,1\nc,1\ngone,1\n").error == "");
}

TEST_CASE("a regular expression for host names meets one of any length") {
  const model::PlaceLabels request{{"zone={1}"}, "(a+)"};
  CHECK(places_of({{"aa", true}}, request).locations.at(0) == live::Location{"", "", "aa", ""});
  CHECK(places_of({{std::string(1'000'000, 'a'), true}}, request).locations.at(0) == live::Location());
}

TEST_CASE("a diagram shows what is up now, and nodes without a place") {
  const std::string dump = dump_of({{"a", true, {{"zone", "1"}}},
                                    {"b", true, {{"zone", "2"}}, true},
                                    {"c", true, {{"zone", "3"}}},
                                    {"d", false, {}}});
  const std::string mermaid = pipeline::draw_diagram(dump, "n.json", {}, "mermaid").content;
  CHECK(mermaid.find("0 of 1 manager up") != std::string::npos);
  CHECK(mermaid.find("[\"unplaced\"]\n    p3w[\"1 worker\"]") != std::string::npos);
  const std::string svg = pipeline::draw_diagram(dump, "n.json", {}, "svg").content;
  CHECK(svg.find(">2 of 3 managers up, 2 needed, none more may fail. 3 nodes up.<") != std::string::npos);
  CHECK(svg.find("0 zones") == std::string::npos);
  CHECK(svg.find("no quorum without 1") != std::string::npos);
  const std::string lost = dump_of({{"a", true, {{"zone", "1"}}}, {"b", true, {{"zone", "2"}}, true}});
  CHECK(pipeline::draw_diagram(lost, "n.json", {}, "svg").content.find("losing ") == std::string::npos);
}

}  // namespace
}  // namespace planner::test::live_cluster_test
