// What `report` says cannot work, `lint` reports, from every form of the input. The stacks are the bad examples of the
// rules, and some that no rule has as its example.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "planner/rules/rule.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/given_stack.hpp"
#include "tests/unit/cli/swarm_dump.hpp"

namespace cli::test::report_and_lint_test {
namespace {

using nlohmann::json;

constexpr const char* kListedNodes =
    "ID                            HOSTNAME   STATUS   AVAILABILITY   MANAGER STATUS   ENGINE VERSION\n"
    "ts3u0qx9m8yas6h27gb88wfrg *   m1         Ready    Active         Leader           29.1.3\n"
    "cee59fmb5gvjh1uefibaq0j4t     w1         Ready    Active                          29.1.3\n";
constexpr const char* kNodesInSpec = "[cluster]\nengine = '29.1.3'\n[fra]\na = { managers = 1, workers = 2 }\n";

json output_of(const std::string& command, Names arguments) {
  arguments.insert(arguments.begin(), {command, "--format", "json"});
  return json::parse(run(arguments).out, nullptr, false);
}

/// Returns the required parts that the report takes for stopped, although nothing has failed.
std::set<std::string> stopped_parts(const Names& files) {
  std::set<std::string> stopped;
  const json report = output_of("report", files);
  if (!report.is_object()) return stopped;
  for (const json& part : report["application"]["not_checked"])
    if (!part.value("runs", true)) stopped.insert(part["id"].get<std::string>());
  for (const json& part : report["application"]["parts"])
    if (part["required"] == true && part["up"] < part["needs"]) stopped.insert(part["id"].get<std::string>());
  return stopped;
}

/// A finding explains a stopped part if it has one of the rules that can stop a service.
bool explains_a_stop(const json& finding) {
  const planner::rules::Rule* rule = planner::rules::find_rule(finding["rule"].get<std::string>());
  return rule != nullptr && (rule->harm != planner::model::Harm::none || rule->name == "service-without-replicas" ||
                             rule->name == "hostname-pinned");
}

/// Returns whether the report finds a stopped part.
bool check_agreement(const Names& files) {
  if (stopped_parts(files).empty()) return false;
  INFO(files.front());
  const json findings = output_of("lint", files)["findings"];
  CHECK(std::ranges::any_of(findings, explains_a_stop));
  return true;
}

std::vector<std::string> bad_stacks() {
  const std::string web = "services:\n  web:\n    image: web:1\n    ports: ['80:80']\n    deploy:\n      ";
  std::vector<std::string> stacks{web + "replicas: 0\n", web + "placement: {constraints: [node.hostname == gone]}\n",
                                  web + "placement: {constraints: [node.platform.os == windows]}\n",
                                  web + "mode: global\n      placement: {constraints: [host.kind == edge]}\n"};
  for (const planner::rules::Rule* rule : planner::rules::all_rules())
    for (const planner::text::SourceFile& file : rule->page.bad)
      if (file.name == "stack.yml" && rule->harm != planner::model::Harm::none) stacks.emplace_back(file.text);
  return stacks;
}

TEST_CASE("lint has a finding wherever the report says that a service of a stack file cannot work") {
  const GivenStack given("");
  given.folder.write("nodes.txt", kListedNodes);
  given.folder.write("nodes.json", planner::test::dump_of({{"m1", true, {}, false, "active", "29.1.3"},
                                                           {"w1", false, {}, false, "active", "29.1.3"}}));
  given.folder.write("nodes.toml", kNodesInSpec);
  given.folder.write("cluster.toml", std::string(kNodesInSpec) + "[stack]\ncompose = 'stack.yml'\n");
  const std::vector<Names> forms{{"stack.yml"},
                                 {"nodes.txt", "stack.yml"},
                                 {"nodes.json", "stack.yml"},
                                 {"nodes.toml", "stack.yml"},
                                 {"cluster.toml"}};
  int stopped = 0;
  for (const std::string& stack : bad_stacks()) {
    INFO(stack);
    given.folder.write("stack.yml", stack);
    stopped += static_cast<int>(std::ranges::count_if(forms, check_agreement));
  }
  CHECK(stopped > 50);
}

std::set<std::string> errors_in(const Names& files) {
  std::set<std::string> rules;
  const json linted = output_of("lint", files);
  for (const json& finding : linted["findings"])
    if (finding["severity"] == "error") rules.insert(finding["rule"].get<std::string>());
  return rules;
}

TEST_CASE("a rule has the same severity beside a table of nodes as beside their JSON") {
  const GivenStack given(
      "  probe:\n    image: probe:1\n    environment: {DOCKER_API_VERSION: '1.41'}\n"
      "    volumes: [/var/run/docker.sock:/var/run/docker.sock]\n"
      "  web:\n    image: web:1\n    deploy: {placement: {constraints: [node.hostname == gone]}}\n"
      "  win:\n    image: win:1\n    deploy: {placement: {constraints: [node.platform.os == windows]}}\n"
      "  db:\n    image: db:1\n    deploy: {placement: {constraints: [node.labels.db == true]}}\n");
  given.folder.write("nodes.txt", kListedNodes);
  CHECK(errors_in({"nodes.txt", "stack.yml"}) ==
        std::set<std::string>{"client-too-old-for-engine", "stack-unplaceable"});
  CHECK(stopped_parts({"nodes.txt", "stack.yml"}) == std::set<std::string>{"probe", "web"});
}

TEST_CASE("lint has a finding wherever the report says that a running service cannot work") {
  const GivenStack given("");
  for (const char* constraint : {"host.kind == edge", "node.hostname == gone", "node.labels.db == true"})
    for (const json& mode : {json{{"Global", json::object()}}, json{{"Replicated", {{"Replicas", 1}}}}}) {
      json dump = swarm_dump(json::object());
      dump.erase(dump.size() - 1);
      dump.back()["Spec"]["Mode"] = mode;
      dump.back()["Spec"]["EndpointSpec"]["Ports"] = {{{"TargetPort", 80}, {"PublishedPort", 8080}}};
      dump.back()["Spec"]["TaskTemplate"]["Placement"]["Constraints"] = {constraint};
      given.folder.write("swarm.json", dump.dump());
      INFO(constraint);
      CHECK(check_agreement({"swarm.json"}));
      CHECK(errors_in({"swarm.json"}).size() == 1);
    }
}

TEST_CASE("a scheduled job with 0 replicas and a route, and a reserved GPU on unseen nodes, stop nothing") {
  const GivenStack given(
      "  web:\n    image: web:1\n    deploy:\n      resources:\n        reservations:\n"
      "          generic_resources: [{discrete_resource_spec: {kind: gpu, value: 1}}]\n"
      "  backup:\n    image: backup:1\n    deploy:\n      replicas: 0\n"
      "      labels: [swarm.cronjob.enable=true, traefik.enable=true, 'traefik.http.routers.b.rule=Host(`b`)']\n");
  for (const Names& files : {Names{"stack.yml"}, Names{"nodes.txt", "stack.yml"}}) {
    CHECK(stopped_parts(files).empty());
    CHECK(has(GivenStack::application(files)["only_if"].dump(), "generic resource gpu"));
    CHECK_FALSE(has(output_of("lint", files).dump(), "service-without-replicas"));
  }
}

}  // namespace
}  // namespace cli::test::report_and_lint_test
