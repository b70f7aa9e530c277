// These tests cover the rules on tasks that an update stops. tests/engines/swarm/updates_on_engine has the same cases
// on a real engine.
#include <doctest/doctest.h>

#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::update_rules_test {
namespace {

using Findings = std::vector<text::Finding>;

constexpr std::string_view kMembers = "update-restarts-all-members";
constexpr std::string_view kReplicas = "update-restarts-all-replicas";
constexpr std::string_view kOnly = "update-restarts-only-replica";

const std::string kLayout =
    "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\nc = { managers = 1, workers = 1 }\n";
const std::string kWeb = "image: example/web:7, ports: ['8080:80']";
const std::string kConsul = "image: hashicorp/consul:1.20, command: agent -server -retry-join tasks.app";
const std::string kChecked = ", healthcheck: {test: [CMD, check]}";
const std::string kDelayed = "update_config: {delay: 10s}";

std::string stack_of(const std::string& keys, const std::string& deploy) {
  return "volumes: {data: {}}\nservices:\n  app: {" + keys + ", deploy: {" + deploy + "}}\n";
}

std::string three_members(const std::string& labels) {
  std::string stack = "services:\n";
  for (const std::string number : {"1", "2", "3"})
    stack +=
        "  s" + number + ":\n    image: example/search:1\n    deploy: {" + kDelayed + ", labels: [" + labels + "]}\n";
  return stack;
}

Findings alone(const std::string& stack, std::string_view rule) {
  return only(lint::lint({{"stack.yml", stack}}, {.order = {"stack.yml"}, .practice = true}).findings, rule);
}

Findings on_layout(const std::string& stack, std::string_view rule) {
  const std::vector<std::string> order{"cluster.toml", "stack.yml"};
  return only(lint::lint({{"cluster.toml", kLayout}, {"stack.yml", stack}}, order).findings, rule);
}

/// Returns true if there is exactly one finding, and its message or its help has these words.
bool says(const Findings& findings, std::string_view words) {
  return findings.size() == 1 && (findings[0].message + "\n" + findings[0].help).find(words) != std::string::npos;
}

TEST_CASE("members that are services of their own get one hint, at the first image") {
  const Findings findings = alone(three_members("swarmplan.quorum=search"), kMembers);
  REQUIRE(says(findings, "3 of 3 members can be down at once, and 2 must be up"));
  CHECK(findings[0].where.line == 3);
  CHECK(findings[0].severity == text::Severity::info);
  CHECK(says(on_layout(three_members("swarmplan.quorum=search"), kMembers), "change one service in each deploy"));
  CHECK(alone(three_members("swarmplan.quorum=search, swarmplan.needs=3"), kMembers).empty());
  CHECK(alone(three_members("swarmplan.quorum=search, swarmplan.optional=true"), kMembers).empty());
  CHECK(alone(three_members(""), kMembers).empty());
}

TEST_CASE("members that are tasks of one service need a pause, and a parallelism that the quorum can spare") {
  const auto hints = [](const std::string& deploy) { return alone(stack_of(kConsul, deploy), kMembers); };
  CHECK(says(hints("replicas: 3"), "without a health check or a delay: 3 of 3"));
  CHECK(says(hints("mode: global"), "all members can be down"));
  CHECK(says(hints("replicas: 3, update_config: {parallelism: 0, delay: 1m}"), "parallelism of 0: 3 of 3"));
  CHECK(says(hints("replicas: 3, update_config: {parallelism: 2, delay: 1m}"), "parallelism of 2: 2 of 3"));
  CHECK(hints("replicas: 5, update_config: {parallelism: 2, delay: 1m}").empty());
  CHECK(hints("replicas: 3, " + kDelayed).empty());
  CHECK(hints("replicas: 3, update_config: {delay: '${DELAY}'}").empty());
  CHECK(alone(stack_of(kConsul + kChecked, "replicas: 3"), kMembers).empty());
  CHECK(alone(stack_of(kConsul, "replicas: 3, update_config: {parallelism: 0}"), kReplicas).empty());
}

TEST_CASE("a parallelism that covers all replicas stops the service, unless the new tasks start first") {
  const auto hints = [](const std::string& deploy) { return alone(stack_of(kWeb, deploy), kReplicas); };
  CHECK(says(hints("replicas: 2, update_config: {parallelism: 2}"), "stops all 2 tasks"));
  CHECK(says(hints("mode: global, update_config: {parallelism: 0}"), "stops all tasks"));
  CHECK(hints("replicas: 3, update_config: {parallelism: 2}").empty());
  const std::string start_first = "replicas: 2, update_config: {parallelism: 2, order: start-first}";
  CHECK(says(hints(start_first), "without a health check"));
  CHECK(alone(stack_of(kWeb + kChecked, start_first), kReplicas).empty());
  CHECK(hints("replicas: 2, update_config: {parallelism: 2}, labels: [swarmplan.optional=true]").empty());
  CHECK(hints("replicas: '${COUNT}', update_config: {parallelism: 2}").empty());

  const std::string global =
      "mode: global, placement: {constraints: [node.role == worker]}, update_config: {parallelism: 3}";
  CHECK(hints(global).empty());
  CHECK(says(on_layout(stack_of(kWeb, global), kReplicas), "stops all 3 tasks"));
}

TEST_CASE("the only replica gets a hint if update_config leaves the order open, and otherwise advice") {
  CHECK(says(alone(stack_of(kWeb, kDelayed), kReplicas), "update_config.order to start-first. Add a healthcheck"));
  CHECK(alone(stack_of(kWeb, kDelayed), kOnly).empty());
  for (const std::string deploy : {"replicas: 1", "update_config: {order: stop-first}"}) {
    CHECK(alone(stack_of(kWeb, deploy), kReplicas).empty());
    CHECK(says(alone(stack_of(kWeb, deploy), kOnly), "start-first"));
  }
}

TEST_CASE("the only replica of a worker, a tool or a single writer gets no hint") {
  for (const std::string keys :
       {"image: example/worker:1", "image: adminer:5, ports: ['8080:8080']", "image: postgres:17, ports: ['5432:5432']",
        "image: example/web:7, ports: ['80:80'], volumes: ['data:/data']"})
    CHECK_MESSAGE(alone(stack_of(keys, kDelayed), kReplicas).empty(), keys);
}

TEST_CASE("start-first is advised only where a node can take the new task") {
  const std::string host_port =
      stack_of("image: example/web:7, ports: [{target: 80, published: 80, mode: host}]", kDelayed);
  CHECK(says(on_layout(host_port, kReplicas), "make room"));
  const std::string limited = kDelayed + ", placement: {max_replicas_per_node: 1";
  CHECK(says(alone(stack_of(kWeb, limited + "}"), kReplicas), "make room"));
  CHECK(says(on_layout(stack_of(kWeb, limited + "}"), kReplicas), "start-first"));
  CHECK(says(on_layout(stack_of(kWeb, limited + ", constraints: [node.hostname == fra-a-worker-1]}"), kReplicas),
             "make room"));
}

TEST_CASE("the advice of start-first includes what Traefik needs for it") {
  const std::string stack =
      stack_of("image: example/web:7", kDelayed + ", labels: ['traefik.http.routers.app.rule=Path(`/`)']") +
      "  proxy: {image: traefik:v3.6, command: [--providers.swarm=true]}\n";
  CHECK(says(alone(stack, kReplicas), "--providers.swarm.refreshSeconds=1s"));
}

TEST_CASE("the services of a spec are evaluated with the update settings of its stack") {
  const std::string web =
      kLayout + "[services.app]\nimage = 'example/web:7'\nports = [{ target = 80, published = 80 }]\n";
  CHECK(says(only(judge_spec(web + "replicas = 1\n"), kReplicas), "update.order to start-first"));
  CHECK(only(judge_spec(web + "replicas = 1\nupdate = { order = 'stop-first' }\n"), kReplicas).empty());
  CHECK(says(only(judge_spec(web + "replicas = 1\nupdate = { delay = '5s' }\n"), kReplicas),
             "update.order to start-first"));
  const std::string quorum = "[quorums.search]\nservices = ['app']\n";
  CHECK(only(judge_spec(web + "replicas = 3\n" + quorum), kMembers).empty());
  CHECK(says(only(judge_spec(web + "replicas = 3\nupdate = { parallelism = 2 }\n" + quorum), kMembers), "2 of 3"));
}

TEST_CASE("the services of a running Swarm are evaluated with their own update settings") {
  const Findings findings = judge_file({"swarm.json", R"([
    {"ID": "n1", "Description": {"Hostname": "one"}, "Spec": {"Role": "manager", "Availability": "active"},
     "Status": {"State": "ready"}, "ManagerStatus": {"Leader": true, "Reachability": "reachable"}},
    {"ID": "s1", "Spec": {"Name": "web", "Mode": {"Replicated": {"Replicas": 2}}, "UpdateConfig": {"Parallelism": 0},
     "TaskTemplate": {"ContainerSpec": {"Image": "example/web:7"}}}},
    {"ID": "s2", "Spec": {"Name": "search", "Mode": {"Replicated": {"Replicas": 3}}, "Labels": {"swarmplan.quorum": "q"},
     "TaskTemplate": {"ContainerSpec": {"Image": "example/search:1"}}}}])"});
  CHECK(says(only(findings, kReplicas), "stops all 2 tasks"));
  CHECK(says(only(findings, kMembers), "without a health check or a delay"));
}

TEST_CASE("the recipes say at their images how to update them, also through a spec and in the printed stack") {
  for (const std::string recipe : {"mariadb", "postgres", "redis"}) {
    CAPTURE(recipe);
    const std::string stack = read_file(repository("examples/recipes/" + recipe + "/stack.yml"));
    CHECK(alone(stack, kMembers).empty());
    std::string without_comment = stack;
    without_comment.erase(stack.find("swarmplan: allow"), std::string_view("swarmplan: allow").size());
    CHECK(alone(without_comment, kMembers).size() == 1);

    const std::vector<text::SourceFile> files{{"stack.yml", stack}, {"member.sh", "true\n"}};
    const pipeline::Assessed planned =
        pipeline::assess(kLayout + "[stack]\ncompose = 'stack.yml'\n", "cluster.toml", input_files_of(files));
    REQUIRE(planned.report);
    CHECK(only(planned.report->findings, kMembers).empty());
    const std::string printed = deployment::emit_stack_yaml(*planned.report);
    CHECK(printed.find("one member at a time") != std::string::npos);
    CHECK(alone(printed, kMembers).empty());
  }
}

}  // namespace
}  // namespace planner::test::update_rules_test
