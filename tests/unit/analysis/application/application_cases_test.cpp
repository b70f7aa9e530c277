// These tests check known answers for the parts of an application: goals, fixes, partitions, dumps, and parts that are
// not checked.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/random_application.hpp"

namespace planner::test::application_cases_test {
namespace {

using application::Cause;
using application::State;
using nlohmann::json;

constexpr std::string_view kLostRule = "data-quorum-lost-with-domain";

/// The label `etcd` is on two nodes of eu.a and on one of eu.b.
const std::string kZones = R"([eu]
a = { managers = 1, loadbalancer = 1, workers = { count = 2, labels = { etcd = "yes" } } }
b = { managers = 1, loadbalancer = 1, workers = { count = 1, labels = { etcd = "yes" } } }
c = { managers = 1, workers = 2 }
)";
const std::string kQuorum = "[quorums.etcd]\nservices = [\"etcd\"]\n[services.etcd]\nimage = \"x\"\n";
const std::string kLabelled = kZones + kQuorum + "global = true\nwhere = [\"node.labels.etcd == yes\"]\n";

struct Evaluated {
  model::Cluster cluster;
  application::Application parts;

  explicit Evaluated(const std::string& text)
      : cluster(open_application(text)), parts(failure::find_application(cluster, stackfile::make_stack(cluster))) {
    application::find_verdict(cluster, parts);
  }

  const application::Part& part(std::string_view id) const {
    const auto found = std::ranges::find(parts.parts, id, &application::Part::id);
    REQUIRE(found != parts.parts.end());
    return *found;
  }
  application::Outcome after(std::string_view id, const std::string& lost) const {
    const failure::FailureReading reading = failure::read_failure(cluster.topology, {{lost}, {}, {}});
    REQUIRE(reading.errors.empty());
    return application::outcome_of(parts, part(id), failure::loss_of(cluster, parts, reading.failure));
  }
};

json answer_to(const std::string& text, const pipeline::WhatIf& question, bool holds) {
  const pipeline::WhatIfAnswer answer = pipeline::simulate(text, "spec.toml", question, "json");
  CHECK(answer.holds == holds);
  return json::parse(answer.content);
}

/// Returns a dump with managers m1 to m3 in zones a to c, a node w without a zone, and Galera's members on `nodes`.
std::string galera_dump(const std::vector<std::string>& nodes, const std::string& down = "") {
  std::vector<TestNode> all{
      {"m1", true, {{"zone", "a"}}}, {"m2", true, {{"zone", "b"}}}, {"m3", true, {{"zone", "c"}}}, {"w"}};
  for (TestNode& node : all) node.down = node.name == down;
  json dump = json::parse(dump_of(all));
  dump.push_back(json::parse(R"({"ID": "db", "Spec": {"Name": "db", "Mode": {"Replicated": {"Replicas": 3}},
      "TaskTemplate": {"ContainerSpec": {"Image": "bitnami/mariadb-galera"}}}})"));
  for (const std::string& node : nodes)
    dump.push_back({{"ID", fmt::format("t{}", dump.size())},
                    {"ServiceID", "db"},
                    {"NodeID", "id-" + node},
                    {"DesiredState", "running"},
                    {"Status", {{"State", "running"}}}});
  return dump.dump();
}

}  // namespace

TEST_CASE("a zone with two of three members stops the quorum, although the Swarm survives it") {
  const json answer = answer_to(kLabelled, {{"eu.a"}, {}, {}, "", 1}, false);
  CHECK(answer["quorum"]["kept"].get<bool>());
  CHECK(answer["quorums"][0]["left"].get<int>() == 1);
  answer_to(kLabelled, {{"eu.b"}, {}, {}, "", 1}, true);
  answer_to(kLabelled, {{}, {"eu.a:worker"}, {}, "node", 1}, false);
  const std::vector<text::Finding> found = only(judge_spec(kLabelled), kLostRule);
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::error);
  CHECK(found[0].message == "losing eu.a stops etcd: 1 of its 3 members is left, and 2 are needed");
  CHECK(found[0].help.find("This moves etcd from ") != std::string::npos);
}

TEST_CASE("a declared quorum falls under the survival goals, and an assumed one only warns") {
  const std::string goal = "[goals]\nsurvive = { zone = 1 }\n";
  const std::vector<text::Finding> declared = judge_spec(goal + kLabelled);
  CHECK(only(declared, "survival-goal-missed").size() == 1);
  CHECK(only(declared, kLostRule).empty());
  CHECK_FALSE(answer_to(goal + kLabelled, {{"eu.a"}, {}, {}, "", 1}, false)["goals"][0]["met"].get<bool>());
  const std::vector<text::Finding> assumed =
      judge_spec(goal + kZones + "[services.db]\nimage = \"bitnami/mariadb-galera\"\nreplicas = 3\n");
  CHECK(only(assumed, "survival-goal-missed").empty());
  REQUIRE(only(assumed, kLostRule).size() == 2);  // One finding is for zones, and one for nodes.
  for (const text::Finding& finding : only(assumed, kLostRule)) {
    CHECK(finding.severity == text::Severity::warning);
    CHECK(finding.help.find("assumed") != std::string::npos);
  }
}

TEST_CASE("a spread does not keep members apart") {
  const Evaluated loose(kZones + kQuorum + "replicas = 3\n");
  const application::Part& part = loose.part("etcd");
  CHECK(loose.after("etcd", "eu.b").by_choice());
  REQUIRE(part.fatal.nodes.size() == 5);
  const Evaluated apart(kZones + kQuorum + "replicas = 3\nmax_per_node = 1\n");
  CHECK(apart.part("etcd").fatal.nodes.empty());
  CHECK(apart.after("etcd", "eu.b").state == State::works);
  // Only the loss of the region is fatal.
  CHECK(Evaluated(kZones + kQuorum + "per_zone = 1\n").part("etcd").fatal.domains.size() == 1);
}

TEST_CASE("services with the same host port are never on one node") {
  std::string text = kZones + "[quorums.q]\nservices = [\"s1\", \"s2\", \"s3\"]\n", with_port = text;
  for (int number = 1; number <= 3; ++number) {
    const std::string table = fmt::format("[services.s{}]\nimage = \"x\"\nreplicas = 1\n", number);
    text += table;
    with_port += table + "ports = [{ target = 2380, published = 2380, mode = \"host\" }]\n";
  }
  CHECK(Evaluated(text).part("q").fatal.nodes.size() == 5);
  CHECK(Evaluated(with_port).part("q").fatal.nodes.empty());
}

TEST_CASE("a service recovers elsewhere unless it is pinned, leaves its data, or the managers stop") {
  const Evaluated evaluated(kZones + R"([services]
api = { image = "x", replicas = 1 }
pinned = { image = "x", replicas = 2, where = ["node.labels.zone == eu.c"] }
redis = { image = "x", replicas = 1, volumes = ["data:/data"] }
agent = { image = "x", global = true }
)");
  CHECK(evaluated.after("api", "eu.c").state == State::recovers);
  CHECK(evaluated.after("api", "eu-c-worker-1").seconds == 25);
  CHECK(evaluated.after("api", "eu.c").seconds == 84.5);
  CHECK(evaluated.after("api", "eu.a,eu.b").cause == Cause::no_managers);
  CHECK(evaluated.after("pinned", "eu.c").cause == Cause::pinned);
  CHECK(evaluated.after("redis", "eu.c").cause == Cause::data);
  CHECK(evaluated.after("agent", "eu.c").state == State::works);
  CHECK_FALSE(evaluated.after("agent", "eu.c").seconds.has_value());
  CHECK(evaluated.after("entry", "eu.a").state == State::works);
  CHECK(evaluated.after("entry", "eu.a,eu.b").stops());
}

TEST_CASE("members must reach each other, in the report, in simulate and in the largest stop") {
  const std::string text = R"(links = [{ from = "hub", to = ["east", "west"] }, { from = "east", to = ["north"] }]
east.a = { managers = 2 }
north.a = { managers = 1 }
hub.a = { workers = 1 }
west.a = { workers = 1 }
quorums.q = { members = ["east.a", "west.a"] }
)";
  CHECK(Evaluated(text).after("q", "hub").cause == Cause::partition);
  CHECK(only(judge_spec(text), kLostRule).front().message.find("hub") != std::string::npos);
  CHECK(answer_to(text, {{}, {}, {"hub:west"}, "", 1}, false)["quorums"][0]["left"].get<int>() == 1);
  const json largest = json::parse(
      pipeline::simulate(text, "spec.toml", {{}, {}, {}, "region", 1}, "json").content)["max"]["with_services"];
  CHECK(largest["set"].dump() == "[\"north\"]");
  CHECK(largest["largest"].get<int>() == 1);
  // However three members are placed on two sides, one side has two. Whether the leader reaches it is unknown.
  const json two_sides =
      answer_to(kZones + kQuorum + "replicas = 3\n", {{}, {}, {"eu.a:eu.b", "eu.a:eu.c"}, "", 1}, false);
  CHECK(two_sides["quorums"][0]["left"].get<int>() == 2);
}

TEST_CASE("in a dump members are where they are, and what is down is down") {
  const Evaluated together(galera_dump({"m1", "m1", "m2"}));
  CHECK(together.after("db", "m1").stops());
  CHECK(together.after("db", "m2").state == State::works);
  const Evaluated damaged(galera_dump({"m1", "m2", "w"}, "w"));
  CHECK(damaged.part("db").members.up == 2);
  CHECK(damaged.part("db").fatal.nodes.size() == 2);
  const Evaluated unplaced(galera_dump({"m1", "m2", "w"}));
  CHECK(unplaced.after("db", "a").state == State::unknown);
  CHECK(unplaced.after("db", "m1").state == State::works);
}

TEST_CASE("what is not known is never said to survive") {
  const Evaluated bare("[eu]\na = { managers = 3 }\n");
  CHECK(bare.parts.parts.size() == 4);  // No placeholder services are added.
  for (const char* id : {"entry", "database", "storage"})
    CHECK(bare.after(id, "eu-a-manager-1").state == State::unknown);
  const Evaluated by_id(kZones + "[services.db]\nimage = \"x\"\nreplicas = 1\nwhere = [\"node.id == abc\"]\n");
  CHECK_FALSE(by_id.part("db").checked());
  const Evaluated in_region(kZones + "[database]\nengine = \"postgresql\"\nregions = [\"eu\"]\n");
  CHECK(in_region.after("database", "eu").stops());
  CHECK(in_region.after("database", "eu.a").state == State::unknown);
  CHECK(in_region.after("database", "eu-a-worker-1").state == State::works);
  for (const char* keys :
       {"engine = 'postgresql'\nregions = ['far-1']\n", "engine = 'postgresql'\n", "regions = ['eu']\n"}) {
    const Evaluated unplaced(kZones + "[database]\n" + keys);
    CHECK(unplaced.after("database", "eu.a").state == State::unknown);
    CHECK(unplaced.after("database", "eu-a-worker-1").state == State::works);
  }
}

TEST_CASE("a decentralized plan has parts too") {
  const Evaluated evaluated(R"([eu]
a = { loadbalancer = 1, services = 1 }
b = { services = 2 }
[services.web]
image = "x"
replicas = 1
[quorums.db]
members = ["eu.a", "eu.b", "eu.b"]
)");
  CHECK(application::find_part(evaluated.parts, application::PartKind::swarm) == nullptr);
  CHECK(evaluated.after("entry", "eu.a").stops());
  CHECK(evaluated.after("web", "eu.b").left == 1);
  CHECK(evaluated.after("db", "eu.b").stops());
  CHECK(evaluated.after("db", "eu.a").state == State::works);
}

}  // namespace planner::test::application_cases_test
