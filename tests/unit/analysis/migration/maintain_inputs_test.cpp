// These tests run maintain on pasted tables or a dump together with stack files, and check what it says about services
// with one replica.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/support/outcome.hpp"

namespace cli::test {
namespace maintain_inputs_test {
namespace {

using Json = nlohmann::json;
using Effects = std::map<std::string, std::vector<std::string>>;

std::string node_list() {
  const char* row = "{:28}{:12}{:10}{:15}{:17}{}\n";
  std::string text =
      fmt::format(fmt::runtime(row), "ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION");
  const std::map<std::string, std::string> votes{
      {"m1", "Leader"}, {"m2", "Reachable"}, {"m3", "Reachable"}, {"w1", ""}, {"w2", ""}};
  for (const auto& [name, vote] : votes)
    text += fmt::format(fmt::runtime(row), name + std::string(23, 'x'), name, "Ready", "Active", vote, "28.5.1");
  return text;
}

/// Each task is "NAME IMAGE NODE".
std::string task_list(const std::vector<std::string>& tasks) {
  const char* row = "{:15}{:20}{:16}{:8}{:16}{:22}{:10}{}\n";
  std::string text =
      fmt::format(fmt::runtime(row), "ID", "NAME", "IMAGE", "NODE", "DESIRED STATE", "CURRENT STATE", "ERROR", "PORTS");
  int number = 0;
  for (const std::string& task : tasks) {
    std::string name;
    std::string image;
    std::string node;
    std::istringstream(task) >> name >> image >> node;
    text += fmt::format(fmt::runtime(row), fmt::format("task{:08}", ++number), name, image, node, "Running",
                        "Running 6 days ago", "", "");
  }
  return text;
}

const std::vector<std::string> kTasks{"my_app_db.1 postgres:16 w1", "my_app_web.1 web:1 w2", "my_app_web.2 web:1 w2"};

const std::string kStackFile = R"(services:
  web: {image: "web:1", environment: {DATABASE_URL: "postgres://db/app"}, deploy: {replicas: 2}}
  db:
    image: postgres:16
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.labels.db == true]}}
volumes: {data: {}}
)";

struct Given {
  TemporaryFolder folder;
  WorkingFolder inside{folder.path};

  Given(const std::string& swarm, const std::string& stack) {
    folder.write("swarm.txt", swarm);
    folder.write("stack.yml", stack);
  }
};

/// Runs a command and returns its output on one line, so that line wrapping does not matter.
std::string printed(const std::vector<std::string>& arguments) {
  const Outcome outcome = run(arguments);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  std::istringstream words(outcome.out);
  std::string text;
  for (std::string word; words >> word;) text += word + " ";
  return text;
}

std::string plan(const std::string& format = "text") {
  return printed({"maintain", "swarm.txt", "stack.yml", "--format", format});
}

bool has(const std::string& text, const std::string& words) { return text.find(words) != std::string::npos; }

/// Returns the effects of each batch that has any, keyed by the batch's first node.
Effects effects() {
  Effects found;
  const Json json = Json::parse(plan("json"));
  for (const Json& batch : json["batches"])
    if (!batch["effects"].empty()) found[batch["nodes"][0]] = batch["effects"];
  return found;
}

/// Returns a dump with two workers and three managers. The service wiki runs on w1.
std::string dump_with_wiki(const std::string& order, const Json& container) {
  Json dump = Json::array();
  for (const std::string name : {"m1", "m2", "m3", "w1", "w2"}) {
    dump.push_back({{"ID", name},
                    {"Spec", {{"Role", name[0] == 'm' ? "manager" : "worker"}, {"Availability", "active"}}},
                    {"Description", {{"Hostname", name}}},
                    {"Status", {{"State", "ready"}}}});
    if (name[0] == 'm') dump.back()["ManagerStatus"] = {{"Leader", name == "m1"}, {"Reachability", "reachable"}};
  }
  dump.push_back({{"ID", "s1"},
                  {"Spec",
                   {{"Name", "app_wiki"},
                    {"Labels", {{"com.docker.stack.namespace", "app"}}},
                    {"TaskTemplate", {{"ContainerSpec", container}}},
                    {"UpdateConfig", {{"Parallelism", 1}, {"Order", order}}},
                    {"Mode", {{"Replicated", {{"Replicas", 1}}}}}}}});
  dump.push_back({{"ID", "t1"},
                  {"ServiceID", "s1"},
                  {"NodeID", "w1"},
                  {"DesiredState", "running"},
                  {"Status", {{"State", "running"}}}});
  return dump.dump();
}

const Json kChecked{{"Image", "wiki:5"}, {"Healthcheck", {{"Test", {"CMD", "check"}}}}};

}  // namespace

TEST_CASE("a pasted list of tasks beside a stack file shows their nodes and the name of the stack") {
  const Given given(node_list() + task_list(kTasks), kStackFile);
  CHECK(effects() == Effects{{"w1", {"stops db"}}, {"w2", {"stops every task of web"}}});
  CHECK_FALSE(has(plan(), "STACK"));
  CHECK(has(plan(), "each service with one replica: my_app_db (on w1)."));
  CHECK(has(printed({"maintain", "swarm.txt"}), "stops every task of my_app_web"));
}

TEST_CASE("services that the stack files lack stay in the plan") {
  std::vector<std::string> tasks = kTasks;
  tasks.emplace_back("other_queue.1 rabbitmq:4 m2");
  const Given given(node_list() + task_list(tasks), kStackFile);
  CHECK(effects() == Effects{{"m2", {"stops every task of other_queue"}},
                             {"w1", {"stops my_app_db"}},
                             {"w2", {"stops every task of my_app_web"}}});
  CHECK(has(plan(), "other_queue (on m2)"));
  CHECK(has(printed({"maintain", "swarm.txt", "stack.yml", "--engine", "29.2.1"}), "stops my_app_db"));
}

TEST_CASE("a service whose tasks the paste lacks may be anywhere, and the others are where they are") {
  const Given given(node_list() + task_list({kTasks[1], kTasks[2]}), kStackFile);
  CHECK(effects()["m1"] == std::vector<std::string>{"may stop db"});
  CHECK(effects()["w2"] == std::vector<std::string>{"may stop db", "stops every task of web"});
  CHECK(has(plan(), "does not show the tasks of my_app_db"));
}

TEST_CASE("the running service counts, not the stack file that was changed since") {
  const Given given(dump_with_wiki("start-first", kChecked), "services: {wiki: {image: 'wiki:5'}}\n");
  CHECK(has(plan(), "moves the only task of app_wiki without a gap"));
}

TEST_CASE("a stack file does not hide the volume of the running service") {
  Json container = kChecked;
  container["Mounts"] = {{{"Type", "volume"}, {"Source", "app_pages"}, {"Target", "/data"}}};
  const Given given(dump_with_wiki("start-first", container), "services: {wiki: {image: 'wiki:5'}}\n");
  CHECK(effects() == Effects{{"w1", {"stops wiki"}}});
  CHECK_FALSE(has(plan(), "without a gap"));
}

TEST_CASE("an upgrade names what it breaks in the services of stack files") {
  const Given given(node_list(),
                    "services:\n  proxy: {image: 'traefik:v2.10', command: [--providers.docker.swarmMode],"
                    " volumes: ['/var/run/docker.sock:/var/run/docker.sock']}\n");
  CHECK(has(printed({"maintain", "swarm.txt", "stack.yml", "--engine", "29.1.0"}), "BREAKS:"));
  CHECK_FALSE(has(printed({"maintain", "swarm.txt", "stack.yml", "--engine", "28.5.2"}), "BREAKS"));
}

TEST_CASE("another stack is not taken for that of the files") {
  const std::vector<std::vector<std::string>> pastes{{"other_db.1 mysql:8 w1"},
                                                     {"prod_db.1 postgres:16 w1", "test_db.1 postgres:16 w2"}};
  for (const std::vector<std::string>& tasks : pastes) {
    const Given given(node_list() + task_list(tasks), kStackFile);
    CHECK(has(plan(), "STACK stands for"));
  }
  const Given given(node_list() + task_list(kTasks), kStackFile);
  CHECK(has(printed({"maintain", "swarm.txt", "--stack", "prod=stack.yml"}), "check the names in --stack"));
  CHECK(run({"maintain", "swarm.txt", "--stack", "prod=stack.yml", "--apply", "--reboot"}).code == 2);
}

TEST_CASE("migrate takes the volumes that a paste does not show from the new spec") {
  const Given given(node_list() + task_list(kTasks), kStackFile);
  std::string spec = "[cluster]\nname = \"my_app\"\n[stack]\ncompose = \"stack.yml\"\n";
  for (const std::string name : {"m1", "m2", "m3", "w2", "w3"})
    spec += fmt::format("[[eu.a.nodes]]\nhostname = \"{}\"\nrole = \"{}\"\nlabels = {{ db = \"true\" }}\n", name,
                        name[0] == 'm' ? "manager" : "worker");
  given.folder.write("new.toml", spec);
  const Outcome outcome = run({"migrate", "swarm.txt", "new.toml", "--format", "json"});
  REQUIRE_MESSAGE(outcome.code == 1, outcome.err);
  CHECK(Json::parse(outcome.out)["held_back"][0]["node"] == "w1");
}

TEST_CASE("the node of a single database gets the short procedure") {
  const Given given(node_list() + task_list(kTasks), kStackFile);
  for (const std::string& text : {plan(), printed({"maintain", "swarm.txt"})}) {
    CHECK(has(text, "w1: my_app_db has one replica"));
    CHECK(has(text, "docker service update --constraint-add node.hostname==w1 my_app_db"));
    CHECK(has(text, "docker node update --availability drain w1"));
    CHECK(has(text, "must show Running on w1"));
  }
  CHECK(has(plan(), "Meanwhile my_app_web cannot use it."));
  CHECK(has(printed({"maintain", "stack.yml"}), "The node of STACK_db:"));
}

TEST_CASE("one replica moves before a drain only if it starts first and has no data") {
  const auto about = [](const std::string& order, const Json& container) {
    const Given given(dump_with_wiki(order, container), "");
    return printed({"maintain", "swarm.txt"}) + printed({"simulate", "swarm.txt", "--drain", "w1"});
  };
  const std::string moved = about("start-first", kChecked);
  CHECK(has(moved, "pause NODE docker service update --force app_wiki"));
  CHECK(has(moved, "pause w1 docker service update --force app_wiki"));
  CHECK_FALSE(has(moved, "A drain interrupts"));
  CHECK(has(about("start-first", {{"Image", "wiki:5"}}), "--allow update:SERVICE"));
  CHECK(has(about("stop-first", kChecked), "A drain interrupts"));
  Json with_data = kChecked;
  with_data["Mounts"] = {{{"Type", "volume"}, {"Source", "pages"}, {"Target", "/data"}}};
  const Given given(dump_with_wiki("start-first", with_data), "");
  CHECK_FALSE(has(printed({"maintain", "swarm.txt"}), "without a gap"));
}

}  // namespace maintain_inputs_test
}  // namespace cli::test
