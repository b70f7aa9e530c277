// These tests check known answers of the evaluator as the commands print them. They cover mounts, clusters that are not
// recognised, free capacity, links and goals.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "planner/commands/pipeline/import_swarm.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/operations/steps/swarm_steps.hpp"
#include "planner/output/report/report_formats.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::one_judge_test {
namespace {

using nlohmann::json;
using Rules = std::vector<std::string>;

const std::string kZones =
    "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1, workers = 2 }\n";

struct Told {
  std::string text;
  json application;
  std::vector<text::Finding> findings;

  explicit Told(const std::string& spec, const std::string& stack = "", const std::vector<std::string>& shared = {}) {
    const std::string content = "version: '3.8'\n" + stack;
    const std::vector<text::SourceFile> files{{"stack.yml", content}};
    model::InputFiles inputs = input_files_of(files);
    inputs.places.shared = shared;
    const pipeline::Assessed assessed =
        pipeline::assess(spec + (stack.empty() ? "" : "[stack]\ncompose = \"stack.yml\"\n"), "cluster.toml", inputs);
    REQUIRE_MESSAGE(assessed.report.has_value(), assessed.errors.front().message);
    text = report::emit_details_text(*assessed.report).text();
    application = json::parse(report::emit_report_json(*assessed.report).text())["application"];
    findings = assessed.report->findings;
  }
  std::string after(const char* level) const { return application["verdict"][level].get<std::string>(); }
  bool says(const std::string& words) const { return text.find(words) != std::string::npos; }
};

std::string with_mount(const std::string& mount, const std::string& volume = "") {
  return fmt::format("services:\n  db: {{image: 'x:1', volumes: [{}]}}\nvolumes:\n  vol: {{{}}}\n", mount, volume);
}

}  // namespace

TEST_CASE("a writable mount keeps its data on its node unless more is known") {
  const std::vector<std::array<const char*, 3>> mounts{
      {"'vol:/data'", "", "may_stop"},
      {"'/srv/db:/data'", "", "may_stop"},
      {"'/mnt/pool/db:/data'", "", "may_stop"},
      {"'vol:/data'", "external: true", "may_stop"},
      {"'vol:/data'", "driver_opts: {type: none, o: bind, device: /srv/db}", "may_stop"},
      {"'vol:/data'", "driver: rexray/ebs", "may_stop"},
      {"'vol:/data'", "driver: acme/store", "unknown"},
      {"'vol:/data'", "driver_opts: {type: nfs, o: addr=192.0.2.9, device: ':/x'}", "recovers"},
      {"'vol:/data'", "driver_opts: {type: nfs, o: addr=fra-a-worker-1, device: ':/x'}", "stops"},
      {"'vol:/data'", "driver: vieux/sshfs, driver_opts: {sshcmd: 'u@fra-a-worker-1:/x'}", "stops"},
      {"'vol:/var/run/etcd'", "", "may_stop"},
      {"'/srv/wiki:/var/www/wiki.js'", "", "may_stop"},
      {"'/mnt/NAS-iSCSI/db:/data'", "", "may_stop"},
      {"'/mnt/cephfs/db:/data'", "", "recovers"},
      {"'/srv/db:/data:ro'", "", "recovers"},
      {"'/var/run/docker.sock:/var/run/docker.sock', '/etc/app.conf:/etc/app.conf', '/var/log/app:/var/log/app'", "",
       "recovers"},
      {"{type: tmpfs, target: /data}", "", "recovers"}};
  for (const auto& [mount, volume, state] : mounts) {
    const std::string stack = with_mount(mount, volume);
    CHECK_MESSAGE(Told(kZones, stack).after("zone") == state, stack);
  }
}

TEST_CASE("the user says who reaches the data, and lint knows the same") {
  const std::string stack = with_mount("'/mnt/pool/db:/data'");
  CHECK(rules_of(Told(kZones, stack).findings) == Rules{"path-on-each-node"});
  const Told shared(kZones, stack, {"/mnt/pool"});
  CHECK(shared.after("zone") == "recovers");
  CHECK(rules_of(shared.findings) == Rules{"single-writer-runs-twice"});
  CHECK(Told(kZones, stack, {"/mnt/po"}).after("zone") == "may_stop");
  CHECK(Told(kZones + "[services.db]\ndata = \"disposable\"\n", with_mount("'vol:/data'")).findings.empty());
  const std::string in_zone = kZones + "[services.db]\ndata = \"zone\"\nwhere = \"node.labels.zone == fra.a\"\n";
  CHECK(Told(in_zone, stack).after("node") == "recovers");
  CHECK(Told(in_zone, stack).after("zone") == "stops");
  const std::string served =
      with_mount("'vol:/data'", "driver_opts: {type: nfs, o: addr=fra-a-worker-1, device: ':/x'}");
  CHECK(Told(kZones + "[services.db]\ndata = \"all\"\n", served).after("node") == "stops");
}

TEST_CASE("what may be a cluster is not known, until the printed lines declare it") {
  const std::string service = "[services.search]\nimage = \"x:1\"\nper_zone = 1\nvolumes = [\"vol:/data\"]\n";
  const Told told(kZones + service);
  CHECK(told.after("zone") == "unknown");
  CHECK(told.application["weakest"].dump() == "\"search\"");
  CHECK(told.says("[quorums.search]\n       services = [\"search\"]\n       needs = 2\n"));
  const Told declared(kZones + service + "[quorums.search]\nservices = [\"search\"]\nneeds = 2\n");
  CHECK(declared.after("zone") == "works");
  CHECK(declared.application["weakest"].is_null());
  CHECK(Told(kZones, "services:\n  n1: {image: 'x:1', command: --peer n2}\n  n2: {image: 'x:1', command: --peer n1}\n")
            .after("node") == "unknown");
}

TEST_CASE("services that could not be read come first, and nothing is promised") {
  const Told told(kZones, "services:\n  web: {image: 'x:1', env_file: missing.env}\n");
  CHECK(told.text.find("THE SERVICES COULD NOT BE READ: stack.yml:3") < told.text.find("survives"));
  CHECK(told.after("node") == "unknown");
}

TEST_CASE("no false alarm hides the answer") {
  const Told apart(
      "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\nc = { managers = 1, workers = 1 }\n"
      "[services.etcd]\nimage = \"x:1\"\nreplicas = 3\nmax_per_node = 1\n[quorums.etcd]\nservices = [\"etcd\"]\n");
  CHECK(apart.says("THE APPLICATION SURVIVES"));
  CHECK_FALSE(apart.says("pending"));
  CHECK(apart.findings.empty());
  for (const char* client :
       {"{image: 'mongo:7', command: mongos --configdb c/c:1}", "{image: 'postgres:16', command: psql -h db}"})
    CHECK(Told(kZones, fmt::format("services:\n  client: {}\n", client)).after("zone") == "recovers");
  CHECK(Told(kZones, "services:\n  db: {image: 'postgres:16'}\n").after("zone") == "may_stop");
  CHECK(Told(kZones, "services:\n  clients-db: {image: 'postgres:16', entrypoint: /start.sh}\n").after("zone") ==
        "may_stop");
  CHECK(Told(kZones,
             "services:\n  agent: {image: portainer/agent, environment: [AGENT_CLUSTER_ADDR=tasks.agent], "
             "deploy: {mode: global}}\n")
            .after("zone") == "works");
}

TEST_CASE("a global service that no node may run stops the application") {
  const std::string stack = "services:\n  a: {image: 'x:1', deploy: {mode: global, placement: {constraints: [%]}}}\n";
  const auto with = [&](const char* constraint) { return std::string(stack).replace(stack.find('%'), 1, constraint); };
  CHECK(Told(kZones, with("node.role == manager")).after("node") == "stops");
  CHECK(Told(kZones, with("node.platform.os == windows")).after("node") == "works");
}

TEST_CASE("labels declare a quorum, and an unusable one settles nothing") {
  const auto labelled = [](const char* needs) {
    return fmt::format(
        "services:\n  s: {{image: 'x:1', volumes: ['/d:/d'], deploy: {{replicas: 3, placement: "
        "{{max_replicas_per_node: 1}}, labels: [swarmplan.quorum=q, swarmplan.needs={}]}}}}\n",
        needs);
  };
  CHECK(Told(kZones, labelled("2")).after("node") == "works");
  CHECK(Told(kZones, labelled("all")).after("node") == "unknown");
  CHECK(only(judge_file({"stack.yml", "version: '3.8'\n" + labelled("3")}), "data-quorum-without-spare").size() == 1);
}

TEST_CASE("no restart is guaranteed without free capacity, without a link, or on a pool that may be empty") {
  std::string crowded;
  for (const char zone : {'a', 'b', 'c'})
    crowded += fmt::format(
        "[fra.{0}]\nmanagers = 1\nworkers = {{ count = 1, cpus = 4 }}\n[services.{0}]\nimage = \"x:1\"\n"
        "replicas = 1\nreserve = {{ cpus = 3 }}\n",
        zone);
  const Told full(crowded);
  CHECK(full.after("node") == "may_stop");
  CHECK_FALSE(full.says("within"));
  CHECK(rules_of(full.findings) == Rules{"replicas-do-not-fit-after-loss"});
  const std::string web = "[services.web]\nimage = \"x:1\"\nreplicas = 2\n";
  CHECK(Told("[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = { min = 0, max = 3 } }\n"
             "c = { managers = 1 }\n" +
             web)
            .after("zone") == "stops");
  CHECK(Told("links = [{ from = \"hub\", to = [\"a\", \"far\"] }]\nhub.z = { workers = 1 }\nfar.z = { workers = 1 }\n"
             "[a]\nx = { managers = 1 }\ny = { managers = 1 }\nz = { managers = 1 }\n" +
             web)
            .after("zone") == "stops");
}

TEST_CASE("a part that one loss stops is a warning, and an error with the goal") {
  const std::string pinned =
      kZones + "[services.web]\nimage = \"x:1\"\nreplicas = 2\nwhere = \"node.labels.zone == fra.a\"\n";
  const Told told(pinned);
  REQUIRE(rules_of(told.findings) == Rules{"application-lost-with-domain"});
  CHECK(told.findings[0].message == "losing fra.a stops web: no other node meets its constraints");
  const Told promised(pinned + "[goals]\napplication = { zone = 1 }\n");
  REQUIRE(rules_of(promised.findings) == Rules{"application-goal-missed"});
  CHECK(promised.findings[0].severity == text::Severity::error);
  CHECK(Told(kZones + "[goals]\napplication = { node = 1 }\n", with_mount("'vol:/data'", "driver: acme/store"))
            .says("GOAL MISSED"));
}

TEST_CASE("maintain and the largest stop keep a load balancer, also without services") {
  const std::string spec =
      "[fra]\na = { managers = 1, loadbalancer = 2 }\nb = { managers = 1 }\nc = { managers = 1 }\n";
  const json order = json::parse(pipeline::maintain({"cluster.toml", spec}, std::nullopt, "", {"json"}).content);
  CHECK(order["batches"].size() == 5);
  CHECK_FALSE(pipeline::simulate(spec, "cluster.toml", {{"fra.a"}, {}, {}, "zone", 1}, "json").holds);
  CHECK_FALSE(pipeline::simulate(spec, "cluster.toml", {{"fra.a"}, {}, {}, "", 1}, "json").holds);
}

TEST_CASE("a spec that is imported keeps what the mounts said") {
  json dump = json::parse(dump_of({{"m", true}, {"w1"}, {"w2"}}));
  dump.push_back(json::parse(R"({"ID": "s", "Spec": {"Name": "files", "Mode": {"Replicated": {"Replicas": 1}},
      "TaskTemplate": {"ContainerSpec": {"Image": "x:1", "Mounts": [{"Type": "bind", "Source": "/srv", "Target": "/d"}]}}}})"));
  CHECK(pipeline::import_swarm(dump.dump(), "swarm.json", {}).spec.find("= \"node\"") != std::string::npos);
}

}  // namespace planner::test::one_judge_test
