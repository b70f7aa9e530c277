// These tests cover the rules on data quorums and their systems in a stack file, and fixes that keep members apart.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/commands/lint/lint.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::member_rules_test {
namespace {

std::vector<text::Finding> findings_for(std::string_view rule, const std::string& services) {
  const std::string file = "version: '3.8'\nvolumes: {data: }\nservices:\n" + services;
  return only(judge_file({"stack.yml", file}), rule);
}

std::string galera(const std::string& deploy) {
  return "  db: {image: mariadb-galera, volumes: ['data:/var/lib/mysql'], deploy: {" + deploy + "}}\n";
}

/// Returns one ZooKeeper service for each list of constraints.
std::string ensemble(const std::vector<std::string>& constraints) {
  std::string services;
  for (std::size_t i = 0; i < constraints.size(); ++i)
    services += fmt::format(
        "  z{}: {{image: zookeeper, environment: {{ZOO_SERVERS: 'z0:2:3,z1:2:3,z2:2:3'}}, volumes: ['data:/data'], "
        "deploy: {{placement: {{constraints: [{}]}}}}}}\n",
        i, constraints[i]);
  return services;
}

}  // namespace

TEST_CASE("replicas of a member need a limit for each node") {
  const auto count = [](const std::string& deploy) {
    return findings_for("data-quorum-on-one-node", galera(deploy)).size();
  };
  const text::Finding found = findings_for("data-quorum-on-one-node", galera("replicas: 3")).at(0);
  CHECK(found.message ==
        "the Galera cluster of services.db needs 2 of its 3 members, and Swarm may put all of them on one node: if "
        "that node fails, the cluster refuses queries");
  CHECK(found.help == "add max_replicas_per_node: 1 under deploy.placement");
  CHECK(count("replicas: 3, placement: {constraints: [node.labels.db == true]}") == 1);
  CHECK(count("replicas: 3, placement: {max_replicas_per_node: 2}") == 1);
  CHECK(count("replicas: 5, placement: {max_replicas_per_node: 2}") == 0);
  CHECK(count("replicas: 3, placement: {max_replicas_per_node: 1}") == 0);
  CHECK(count("mode: global") == 0);
  CHECK(count("replicas: 3}, ports: [{target: 4567, published: 4567, mode: host}], labels: {") == 0);
  CHECK(count("replicas: 1") == 0);
  CHECK(count("replicas: 2") == 0);
  CHECK(findings_for("data-quorum-without-spare", galera("replicas: 2")).size() == 1);
}

TEST_CASE("sibling services need different constraints") {
  const auto found = [](const std::vector<std::string>& each) {
    return findings_for("data-quorum-on-one-node", ensemble(each));
  };
  CHECK(found({"", "", ""}).at(0).help.starts_with("give each of these services its own nodes"));
  CHECK(found({"node.labels.z == 1", "node.labels.z==1", "node.labels.z == 3"}).size() == 1);
  CHECK(found({"node.labels.z == 1", "node.labels.z == 2", ""}).size() == 1);
  CHECK(found({"node.labels.z == 1", "node.labels.z == 2", "node.labels.z == 3"}).empty());
  CHECK(found({"node.labels.a == 1", "node.labels.b == 1", "node.hostname == c"}).empty());
}

TEST_CASE("with a layout, the members of a stack file are evaluated on its zones, and once") {
  const auto found = [](const std::string& zones, const std::string& more) {
    std::vector<std::string> constraints;
    for (const char zone : zones) constraints.push_back(fmt::format("node.labels.zone == dc.{}", zone));
    std::string spec = more + "[dc]\n";
    for (const char zone : {'a', 'b', 'c'}) spec += fmt::format("{} = {{ managers = 1, workers = 2 }}\n", zone);
    const std::string stack = "version: '3.8'\nvolumes: {data: }\nservices:\n" + ensemble(constraints);
    const text::SourceFile files[] = {{"stack.yml", stack}};
    std::vector<text::Finding> all =
        lint::lint({{"cluster.toml", spec}, {"stack.yml", stack}},
                   std::vector<std::string>{"cluster.toml", "stack.yml"}, input_files_of(files))
            .findings;
    CHECK(only(all, "stack-unplaceable").empty());
    std::erase_if(all, [](const text::Finding& each) { return !each.rule.starts_with("data-quorum"); });
    return all;
  };
  for (const std::string more : {"", "[stack]\ncompose = \"stack.yml\"\n"}) {
    CHECK(found("abc", more).empty());
    const std::vector<text::Finding> findings = found("aab", more);
    CHECK(std::ranges::count(findings, "dc.a", &text::Finding::place) == 1);
    for (const text::Finding& finding : findings) {
      CHECK(finding.rule == "data-quorum-lost-with-domain");
      CHECK(finding.severity == text::Severity::warning);
      CHECK(finding.file == "stack.yml");
    }
  }
}

TEST_CASE("no fix gathers replicas or members on one node") {
  CHECK(findings_for("volume-left-behind", galera("replicas: 3"))
            .at(0)
            .help.starts_with("label one node for each replica"));
  CHECK(findings_for("volume-left-behind", ensemble({"", "", ""}))
            .at(2)
            .help.starts_with("label a different node for each"));
  const std::string bound = "  a: {image: a, volumes: ['/srv/a:/data'], deploy: {replicas: 2}}\n";
  CHECK(findings_for("path-on-each-node", bound).at(0).help.starts_with("label one node for each replica"));
  CHECK(findings_for("volume-left-behind", "  a: {image: a, volumes: ['data:/data']}\n")
            .at(0)
            .help.starts_with("pin the service to the node"));
}

TEST_CASE("RabbitMQ with a volume needs a name that stays") {
  const auto count = [](const std::string& keys) {
    return findings_for("rabbitmq-name-changes", "  q: {image: 'rabbitmq:4-management', " + keys + "}\n").size();
  };
  const std::string volume = "volumes: ['data:/var/lib/rabbitmq'], ";
  CHECK(count(volume) == 1);
  CHECK(count("volumes: ['/srv/q:/var/lib/rabbitmq/mnesia/']") == 1);
  CHECK(count(volume + "hostname: '{{.Task.Name}}'") == 1);
  CHECK(count(volume + "environment: [RABBITMQ_NODENAME=broker]") == 1);
  CHECK(count(volume + "environment: [RABBITMQ_NODENAME=rabbit@localhost]") == 0);
  CHECK(count(volume + "hostname: 'q-{{.Task.Slot}}'") == 0);
  CHECK(count("volumes: ['/srv/cookie:/var/lib/rabbitmq/.erlang.cookie']") == 0);
  CHECK(count("") == 0);
}

TEST_CASE("a replica that Sentinel should promote must not reach its primary through a virtual IP") {
  const auto count = [](const std::string& primary, const std::string& arguments, const std::string& watcher) {
    return findings_for(
               "sentinel-behind-virtual-ip",
               fmt::format(
                   "  db: {{image: valkey, {}}}\n  copy: {{image: valkey, command: '{}'}}\n  s: {{image: {}}}\n",
                   primary, arguments, watcher))
        .size();
  };
  CHECK(count("", "--replicaof db 6379", "valkey-sentinel") == 1);
  CHECK(count("", "--slaveof shop_db 6379", "valkey-sentinel") == 1);
  CHECK(count("", "--replicaof db 6379", "api") == 0);
  CHECK(count("", "--replicaof tasks.db 6379", "valkey-sentinel") == 0);
  CHECK(count("", "--replicaof db 6379 --replica-announce-ip copy", "valkey-sentinel") == 0);
  CHECK(count("deploy: {endpoint_mode: dnsrr}", "--replicaof db 6379", "valkey-sentinel") == 0);
}

TEST_CASE("the manual has the rule and the source of every system") {
  const std::string page = read_file(repository("docs/data-quorums.md"));
  for (const systems::System& system : systems::known_systems())
    CHECK(page.find(fmt::format("| [{}]({}) | {} |", system.name, system.source, system.rule)) != std::string::npos);
}

}  // namespace planner::test::member_rules_test
