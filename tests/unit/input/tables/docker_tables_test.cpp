// These tests use Docker's tables, `docker info` and Docker's errors as input. tests/data/docker_output has what the
// clients of three engines printed for tests/engines/swarm/trouble_on_engines, with three managers and a worker.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <set>

#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/read_dump.hpp"
#include "tests/support/outcome.hpp"

namespace planner::test::docker_tables_test {
namespace {

using cli::test::Outcome;
using cli::test::run;
using Json = nlohmann::json;
using Names = std::set<std::string>;

constexpr const char* kEngines[] = {"20.10", "26.1", "28.5"};

std::string printed(const std::string& engine, const std::string& file) {
  return read_file(repository("tests/data/docker_output/" + engine + "/" + file));
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size())
    text.replace(at, from.size(), to);
  return text;
}

/// Returns a summary such as "m1 leader ready active, w - down drain", or the error from reading `text`.
std::string nodes_in(const std::string& text) {
  REQUIRE(live::holds_docker_output(text));
  const live::DumpReading reading = live::read_dump(text, "paste");
  if (!reading.dump) return reading.findings.front().message;
  std::string words;
  for (const live::Node& node : reading.dump->nodes) {
    const std::string vote = !node.manager ? "-" : node.manager->leader ? "leader" : node.manager->reachability;
    words += (words.empty() ? "" : ", ") + name_of(node) + " " + vote + " " + node.state + " " + node.availability;
  }
  return words;
}

Json report_of(const std::string& text) { return Json::parse(run({"report", "-", "--format", "json"}, text).out); }

/// Returns the rules that lint reports, except the rules on the engine's release.
Names rules_of(const std::string& text) {
  Names rules;
  const Json linted = Json::parse(run({"lint", "-", "--format", "json"}, text).out);
  for (const Json& finding : linted["findings"])
    if (const std::string rule = finding["rule"]; !rule.starts_with("engine-")) rules.insert(rule);
  return rules;
}

const std::string kHeader =
    "ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION\n";
const std::string kRows =
    "aaaaaaaaaaaaaaaaaaaaaaaa1 *   fsn1-m     Ready     Active         Leader           28.5.2\n"
    "aaaaaaaaaaaaaaaaaaaaaaaa2     nbg1-m     Ready     Drain          Reachable        28.5.2\n"
    "aaaaaaaaaaaaaaaaaaaaaaaa3     hel1-m     Down      Active         Unreachable      28.5.2\n"
    "aaaaaaaaaaaaaaaaaaaaaaaa4     fsn1-w     Ready     Pause                           28.5.2\n";
const std::string kNodes =
    "fsn1-m leader ready active, nbg1-m reachable ready drain, hel1-m unreachable down active, fsn1-w - ready pause";
const std::string kThree =
    kHeader +
    "aaaaaaaaaaaaaaaaaaaaaaaa1 * a Ready Active Leader\naaaaaaaaaaaaaaaaaaaaaaaa2 b Ready Active "
    "Reachable\naaaaaaaaaaaaaaaaaaaaaaaa3 c Ready Active Reachable\n";
const std::string kNoLeader =
    "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that "
    "too few managers are online.\n";

}  // namespace

TEST_CASE("every form that three engines print gives the same Swarm, and no finding") {
  for (const char* engine : kEngines)
    for (const char* file : {"node-ls.txt", "node-ls-json.txt", "pretty.txt", "info.txt"}) {
      INFO(engine, "/", file);
      const std::string text = printed(engine, file);
      const Json report = report_of(text + printed(engine, "info.txt"));
      CHECK(report["cluster"]["nodes"]["manager"] == 3);
      CHECK(report["cluster"]["nodes"]["worker"] == 1);
      CHECK(report["live"]["spare"] == 1);
      CHECK(report["live"].contains("not_shown") == (std::string(file) != "pretty.txt"));
      CHECK(rules_of(text) == (std::string(file) == "pretty.txt" ? Names{"place-label-missing"} : Names{}));
    }
}

TEST_CASE("--pretty has labels, addresses and sizes") {
  for (const char* engine : kEngines) {
    const live::Swarm dump = *live::read_dump(printed(engine, "pretty.txt"), "paste").dump;
    const live::Node& node = dump.nodes.at(0);
    CHECK(node.hostname == "m1");
    CHECK(label_of(node, "zone") == "a");
    CHECK(node.manager->endpoint == "192.0.2.11:2377");
    CHECK(node.engine.starts_with(engine));
    CHECK(node.memory > std::int64_t{1} << 30);
    CHECK(node.created > 0);
    CHECK(dump.nodes.at(3).address == "192.0.2.20");
  }
}

TEST_CASE("the tasks that three engines list belong to their services and nodes") {
  for (const char* engine : kEngines) {
    const std::string text = printed(engine, "services.txt") + printed(engine, "node-ls.txt");
    const live::Swarm dump = *live::read_dump(text, "paste").dump;
    REQUIRE(dump.services.size() == 3);
    CHECK(dump.services[0].is_global());
    CHECK(dump.services[2].count() == 3);
    CHECK(live::all_tasks(dump).size() == 4 + 1 + 6);
    CHECK(rules_of(text) == Names{"service-pending"});
    CHECK(has(run({"lint", "-"}, text).out, "gpu: 1 task has no node: \"no suitable node"));
  }
}

TEST_CASE("the table of nodes is read however people paste it") {
  const std::string table = kHeader + kRows;
  std::string collapsed = table;
  while (has(collapsed, "  ")) collapsed = replaced(collapsed, "  ", " ");
  for (const std::string& text :
       {table, kRows, collapsed, replaced(collapsed, " ", "\t"), replaced(collapsed, "\n", " "),
        replaced(table, " ", "\u00a0"), replaced(table, "\n", "\r\n"), "> " + replaced(table, "\n", "\n> "),
        "    " + replaced(table, "\n", "\n\n    "), "| " + replaced(replaced(collapsed, " ", " | "), "\n", " |\n| "),
        replaced(table, " 28.5.2", ""), replaced(table, "aaaaaaaaaaaaaaaaaaaaa", "a"),
        replaced(table, "aaaaaaaaaaaaaaaaaaaaaaaa", "x…"), replaced(table, " * ", "* "), replaced(table, " * ", " "),
        replaced(table, "         Reachable", "\nReachable"), replaced(table, "Unreachable      28.5.2", "Unreach"),
        replaced(table, "     Ready", " Accepted Ready"),
        "Welcome!\n[root@m ~]# docker node ls\n```\n" + table + "```\nwhy is hel1-m Down Active here?\n"}) {
    INFO(text);
    CHECK(nodes_in(text) == kNodes);
  }
}

TEST_CASE("empty cells, and ids that are blanked out or left out, lose no node") {
  CHECK(nodes_in(kHeader + "aaaaaaaaaaaaaaaaaaaaaaaa9     Unknown   Active\n") ==
        "aaaaaaaaaaaaaaaaaaaaaaaa9 - unknown active");
  const std::string two = "a leader ready active, b reachable ready active";
  CHECK(nodes_in(kHeader + "xxx * a Ready Active Leader\nxxx b Ready Active Reachable\n") == two);
  CHECK(nodes_in("HOSTNAME STATUS AVAILABILITY MANAGER STATUS\na Ready Active Leader\nb Ready Active Reachable\n") ==
        two);
  CHECK(has(nodes_in(kHeader + kRows + "aaaaaaaaaaaaaaaaaaaaaaaa5 cut-m Rea\n"), "lacks its STATUS"));
  CHECK(has(report_of(replaced(kRows, "Leader", "Reachable"))["live"]["not_shown"].dump(), "rows may be missing"));
}

TEST_CASE("the columns of the table of nodes may be chosen, in any order") {
  const std::string nodes = "a leader ready active, b unreachable down active, w - unknown active";
  const std::string few = "HOSTNAME MANAGER STATUS STATUS\na Leader Ready\nb Unreachable Down\nw Unknown\n";
  CHECK(nodes_in(few) == nodes);
  CHECK(has(report_of(few)["live"]["not_shown"].dump(), "no column AVAILABILITY"));
  CHECK(nodes_in("HOSTNAME ID STATUS AVAILABILITY ENGINE VERSION TLS STATUS MANAGER STATUS\n"
                 "a x1 * Ready Active 28.5.2 Ready Leader\nb x2 Down Active 28.5.2 Needs Rotation Unreachable\n"
                 "w x3 Unknown Active Unknown\nroot@a:~#\n") == nodes);
  CHECK(nodes_in(few + "$ docker node ls\n" + kHeader + "a a Ready Drain Leader\n") == "a leader ready drain");
  CHECK(report_of(few + kNoLeader)["live"]["no_leader"]["needed"] == 2);
  CHECK(has(nodes_in(few + "c Reachable\n"), "does not fit the columns"));
  CHECK(has(nodes_in("HOSTNAME STATUS\na Ready\n"), "STATUS and MANAGER STATUS"));
}

TEST_CASE("Docker's errors are known when wrapped, behind a prefix, and on a locked manager") {
  for (const std::string& text : {replaced(kNoLeader, "not have", "not\nhave"), replaced(kNoLeader, " does", "\ndoes"),
                                  "[]\nStatus: " + kNoLeader, "m1: " + kNoLeader}) {
    INFO(text);
    CHECK(rules_of(text) == Names{"quorum-lost"});
  }
  CHECK(has(nodes_in("Error response from daemon: Swarm is encrypted and needs to be unlocked before it can be used."),
            "this manager is locked"));
}

TEST_CASE("advice on a table names no made-up zone, and changes no role while the leader is unsettled") {
  const std::string workers = "aaaaaaaaaaaaaaaaaaaaaaaa4 v Ready Active\naaaaaaaaaaaaaaaaaaaaaaaa5 w Ready Active\n";
  const std::string four = kThree + "aaaaaaaaaaaaaaaaaaaaaaaa6 d Ready Active Reachable\n" + workers;
  CHECK(has(run({"lint", "-"}, four).out, "remove one manager; "));
  const std::string order = run({"maintain", "-"}, four).out;
  CHECK_FALSE(has(order, "unplaced"));
  CHECK(has(order, "(zone unknown), one at a time"));
  const Outcome unsettled = run({"suggest", "-"}, replaced(four, "Ready Active\n", "Unknown Active\n"));
  CHECK(unsettled.code == 2);
  CHECK(has(unsettled.err, "The leader has just changed"));
  CHECK(has(run({"suggest", "-"}, replaced(four, "d Ready Active Reachable", "d Down Active Unreachable")).out,
            "d is demoted because it is down"));
}

TEST_CASE("the report names a manager that is Down but Reachable, and evaluates no quorum without managers") {
  CHECK(has(run({"report", "-"}, replaced(kThree, "c Ready", "c Down")).out, "DOWN BUT REACHABLE: c."));
  CHECK_FALSE(has(run({"report", "-"}, kThree).out, "DOWN BUT REACHABLE"));
  CHECK(has(run({"report", "-"}, kHeader + "x a Ready Active\n").out, "THE QUORUM WAS NOT CHECKED"));
}

TEST_CASE("of several lists the last counts, and a filtered one only updates it") {
  const std::string before =
      kHeader + replaced(kRows, "Down      Active         Unreachable", "Ready Active Reachable");
  CHECK(nodes_in(before + kHeader + kRows) == kNodes);
  CHECK(nodes_in(before + kRows) == kNodes);
  CHECK(nodes_in(before + kHeader + "aaaaaaaaaaaaaaaaaaaaaaaa3 hel1-m Down Active Unreachable\n") == kNodes);
  CHECK(rules_of(kThree + replaced(kThree, "aaaaa", "bbbbb")) == Names{"several-swarms"});
}

TEST_CASE("JSON between tables adds what it knows") {
  const std::string json = R"([ { "ID": "aaaaaaaaaaaaaaaaaaaaaaaa4", "Description": { "Hostname": "fsn1-w" },
      "Spec": { "Labels": { "disk": "ssd" } } } ])";
  const live::Swarm dump = *live::read_dump("$ docker node inspect fsn1-w\n" + json + "\n" + kRows, "paste").dump;
  REQUIRE(dump.nodes.size() == 4);
  CHECK(label_of(dump.nodes[0], "disk") == "ssd");
  CHECK(dump.nodes[0].availability == "pause");
}

TEST_CASE("a spec or a stack file that quotes Docker is not its output") {
  for (const std::string& text :
       {"# " + kHeader + "[cluster]\n", "note = \"x " + kNoLeader, "a:\n  command: echo " + kNoLeader})
    CHECK_FALSE(live::holds_docker_output(text));
}

TEST_CASE("every command that takes a dump takes the table, with zones from the host names") {
  const auto with = [](std::vector<std::string> arguments) {
    arguments.insert(arguments.end(), {"-", "--by", "zone={1}", "--hosts", "(\\w+)-\\w+"});
    return run(arguments, kHeader + kRows);
  };
  CHECK(Json::parse(with({"report", "--format", "json"}).out)["cluster"]["zones"] == 3);
  CHECK(with({"simulate", "--fail", "fsn1"}).code == 1);
  CHECK(with({"simulate", "--fail", "hel1"}).code == 0);
  CHECK(has(with({"diagram"}).out, "nbg1"));
  const cli::test::TemporaryFolder folder;
  const std::string spec = replaced(with({"import"}).out, "place_labels = false", "");
  const Outcome drift = run({"drift", folder.write("cluster.toml", spec), "-"}, kHeader + kRows);
  CHECK(drift.code == 0);
  CHECK(has(drift.out, "labels and addresses"));
}

TEST_CASE("no rule fires on the labels that a table lacks") {
  const cli::test::TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml",
                                         "version: '3.8'\nservices:\n  db:\n    image: x:1\n    deploy: {placement: "
                                         "{constraints: [node.labels.db==yes]}}\n");
  CHECK_FALSE(has(run({"lint", folder.write("nodes.txt", kThree), stack}).out, "label-missing"));
  CHECK(rules_of(kThree + R"({"ID": "s", "Spec": {"Name": "db", "TaskTemplate": {"Placement": {"Constraints":
      ["node.labels.db==yes"]}}}})" +
                 "\nbbbbbbbbbbb1 db.1 x:1 a Running Running 2 hours ago\n") == Names{});
  CHECK(rules_of(kThree + "bbbbbbbbbbb1 db.1 postgres:16 a Running Running 2 hours ago\n") == Names{});
}

TEST_CASE("a service that only a table shows is not said to survive") {
  const std::string tables = kThree + "bbbbbbbbbbb1 db.1 postgres:16 a Running Running\n";
  CHECK(has(run({"report", "-"}, tables).out, "IT IS UNKNOWN WHAT db SURVIVES"));
  const nlohmann::json report = nlohmann::json::parse(run({"report", "-", "--format", "json"}, tables).out);
  CHECK(report["application"]["verdict"]["node"] == "unknown");
}

TEST_CASE("a service of a table whose only task is pending is not said to have 0 replicas") {
  const cli::test::TemporaryFolder folder;
  const std::string paste = folder.write("paste.txt", printed("28.5", "services.txt") + printed("28.5", "node-ls.txt"));
  CHECK(has(run({"report", paste, "--details"}).out, "gpu CANNOT WORK: none of its tasks has a node."));
}

TEST_CASE("the parts of a paste may be several files") {
  const cli::test::TemporaryFolder folder;
  const std::string info = folder.write("info.txt", printed("28.5", "info.txt"));
  const std::string services = folder.write("services.txt", printed("28.5", "services.txt"));
  for (const std::string& nodes : {folder.write("nodes.txt", printed("28.5", "node-ls.txt")), info})
    CHECK(has(run({"lint", nodes, services}).out, "3 managers, 1 worker, 3 services"));
  CHECK(has(run({"report", info, folder.write("error.txt", kNoLeader), "--details"}).out, "m1 knows 3 managers"));
}

TEST_CASE("tasks in a table show bunched replicas and stuck updates, but not those of one node") {
  const std::string tasks =
      "bbbbbbbbbbb1 web.1 web:1 a Running Running 2 hours ago\nbbbbbbbbbbb2 web.2 web:1 b Running Running 2 hours ago\n"
      "bbbbbbbbbbb3 web.3 web:1 a Running Running about an hour ago\n"
      "bbbbbbbbbbb4  \\_ web.3 web:1 c Shutdown Failed 5 hours ago \"task: non-zero exit (1)\"\n";
  CHECK(rules_of(kThree + tasks) == Names{"replicas-bunched"});
  CHECK(has(run({"rebalance", "-"}, kThree + tasks).out, "CAREFUL"));
  CHECK(rules_of(kThree + replaced(tasks, "web.3 web:1 a", "web.3 web:2 c")) == Names{"update-stuck"});
  CHECK(rules_of(kThree + replaced(tasks, "web:1 a Running Running about an hour",
                                   "web:2 c Running Running 3 seconds")) == Names{});
  CHECK(rules_of(kThree + "$ docker node ps a\n" + replaced(tasks, " b Running", " a Running")) == Names{});
  CHECK(rules_of(kThree + "ccccccccccc1 web replicated 1/3 web:1\n") == Names{"service-pending"});
}

TEST_CASE("the old entry of a manager has no vote in the tables of three engines") {
  for (const char* engine : kEngines) {
    const std::string text = printed(engine, "joined-again.txt");
    CHECK(report_of(text)["live"]["reachable"] == 3);
    CHECK(report_of(text)["live"]["spare"] == 0);
    CHECK(rules_of(text) == Names{"manager-replaced"});
  }
}

TEST_CASE("without a leader, the report has the managers that the node knows, and the steps in a safe order") {
  for (const char* engine : kEngines) {
    const std::string text = printed(engine, "no-leader.txt");
    const Json state = report_of(text)["live"];
    CHECK(state["quorum"] == false);
    CHECK(state["no_leader"]["known_managers"].size() == 4);
    CHECK(state["no_leader"]["needed"] == 3);
    const Outcome report = run({"report", "-"}, text);
    CHECK(report.code == 0);
    CHECK(has(report.out, "192.0.2.13:2377 is listed more than once"));
    CHECK(has(report.out, "--force-new-cluster --advertise-addr 192.0.2.11:2377"));
    CHECK(report.out.find("Start the managers") < report.out.find("--force-new-cluster"));
  }
}

TEST_CASE("Docker's error alone is a lost quorum") {
  CHECK(report_of(kNoLeader)["live"]["no_leader"]["needed"].is_null());
  CHECK(run({"report", "-", "--fail-on", "error"}, kNoLeader).code == 1);
  CHECK(run({"lint", "-"}, kNoLeader).code == 1);
  CHECK(run({"simulate", "-", "--fail", "a"}, kNoLeader).code == 1);
  CHECK(has(run({"import", "-"}, kNoLeader).err, "swarmplan explain quorum-lost"));
  CHECK(has(run({"explain", "quorum-lost"}).out, "--force-new-cluster --advertise-addr ITS-IP:2377"));
}

TEST_CASE("the later of an error and a list says whether there is a leader") {
  CHECK(report_of(kThree + kNoLeader)["live"]["no_leader"]["needed"] == 2);
  CHECK(rules_of(kNoLeader + kThree) == Names{"leader-changed"});
  CHECK(rules_of(kThree + "Error response from daemon: rpc error: code = 4 desc = context deadline exceeded\n") ==
        Names{});
}

TEST_CASE("docker info of an engine that knows no managers says why") {
  CHECK(has(nodes_in("Server:\n Swarm: inactive\n"), "not in a Swarm"));
  CHECK(has(nodes_in("Swarm: locked\n NodeID: \n"), "locked"));
  CHECK(has(nodes_in("Error response from daemon: This node is not a swarm manager. Worker nodes can't"),
            "not a manager"));
  CHECK(has(nodes_in("Swarm: active\n Managers: 3\n Nodes: 999999999\n"), "more than"));
}

}  // namespace planner::test::docker_tables_test
