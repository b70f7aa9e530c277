// What a stack cannot express: rewritten if Swarm has an equivalent, otherwise reported or refused.
#include <doctest/doctest.h>

#include <string>

#include "planner/input/stackfile/swarm_terms.hpp"
#include "tests/support/compose_case.hpp"

namespace planner::test::losses_test {
namespace {

std::string service(const std::string& lines) { return "services:\n  a:\n    image: x\n" + lines; }

bool says(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("a second YAML document is merged over the first") {
  const ComposeResult two = run({service("") + "---\nservices: {a: {user: app}, b: {image: y}}\n"});
  CHECK(value_at(two, "services.a.user") == "app");
  CHECK(value_at(two, "services.b.image") == "y");
  CHECK(wrong(run({service("") + "---\n"})) == "");
  CHECK(wrong(run({"---\n" + service("") + "...\n"})) == "");
}

TEST_CASE("x- keys are removed and reported at every level") {
  const ComposeResult result =
      run({"x-log: &log {logging: {driver: none}}\n" + service("    <<: *log\n    x-mine: 1\n    deploy: {x-in: 2}\n") +
           "networks: {n: {x-net: 1}}\nvolumes: {v: {x-vol: 1, x-cluster-spec: {}}}\n"});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.logging.driver") == "none");
  for (const char* path :
       {"x-log", "services.a.x-mine", "services.a.deploy.x-in", "networks.n.x-net", "volumes.v.x-vol"}) {
    CAPTURE(path);
    CHECK(value_at(result, path) == "(none)");
    CHECK(says(reported(result, path), "left out: docker stack deploy ignores it"));
  }
}

TEST_CASE("jobs get no update policy, global services no preferences") {
  const ComposeResult job =
      run({service("    deploy: {mode: global-job, update_config: {parallelism: 2}, rollback_config: {delay: 5s}}\n")});
  CHECK(value_at(job, "services.a.deploy.update_config") == "(none)");
  CHECK(says(reported(job, "services.a.deploy.update_config"), "Jobs may not have an update config"));
  CHECK(says(reported(job, "services.a.deploy.rollback_config"), "left out"));

  const std::string spread = "placement: {preferences: [{spread: node.labels.zone}]}}\n";
  const ComposeResult global = run({service("    deploy: {mode: global, " + spread)});
  CHECK(value_at(global, "services.a.deploy.placement.preferences") == "(none)");
  CHECK(says(reported(global, "services.a.deploy.placement.preferences"), "there is nothing to spread"));
  CHECK(reported(run({service("    deploy: {" + spread)}), "services.a.deploy.placement.preferences") == "");
  const ComposeResult by_spec = run({service("    deploy: {" + spread), "[services.a]\nglobal = true\n"});
  CHECK(says(reported(by_spec, "services.a.deploy.placement.preferences"), "left out"));
}

TEST_CASE("an empty entrypoint is written so that engines do what Compose does") {
  for (const char* empty : {"[]", "\"\"", "\" \""}) {
    const ComposeResult result = run({service("    entrypoint: " + std::string(empty) + "\n    command: [/x]\n")});
    CHECK(says(result.stack, "    entrypoint:\n      - \"\"\n"));
    CHECK(says(reported(result, "services.a.entrypoint"), "ignores an empty one"));
  }
  CHECK(value_at(run({service("    entrypoint: \n")}), "services.a.entrypoint") == "(none)");
}

TEST_CASE("braces of another program are no template of Swarm") {
  const ComposeResult result = run({service("    environment: {A: '{{ title }}/{{ year }}', B: '{{.Task.Slot}}'}\n")});
  CHECK(says(result.stack, R"("A={{\"{{\"}} title }}/{{\"{{\"}} year }}")"));
  CHECK(says(result.stack, R"("B={{.Task.Slot}}")"));
  CHECK(says(reported(result, "services.a.environment"), "which Swarm prints as {{"));
}

TEST_CASE("volumes of docker compose are others than those of the stack") {
  const ComposeResult result = run({service("    volumes: ['data:/data']\nvolumes: {data: }\n")});
  CHECK(says(reported(result, "volumes.data"), "_data. It has the data of docker compose only on the node where"));
  CHECK(says(reported(result, "volumes.data"), ", also set name: PROJECT_data"));
  const ComposeResult named = run({service("    volumes: ['data:/data']\nvolumes: {data: {name: shop_data}}\n")});
  CHECK(reported(named, "volumes.data") == "");
}

TEST_CASE("the host network: no ports, no aliases; and the network none is refused") {
  const ComposeResult host =
      run({service("    network_mode: host\n    container_name: old\n    ports: [\"80:80\"]\n    links: [b]\n") +
           "  b: {image: y, links: [\"a:vv\", \"b:self\"]}\nnetworks: {host: {driver: overlay}}\n"});
  CHECK(wrong(host) == "");
  CHECK(value_at(host, "services.a.networks") == "host-of-node");
  CHECK(value_at(host, "networks.host-of-node") == "{external: true, name: host}");
  CHECK(value_at(host, "services.a.ports") == "(none)");
  CHECK(says(reported(host, "services.a.ports"), "left out: on the host network"));
  CHECK(says(reported(host, "services.a.container_name"), "left out"));
  CHECK(says(reported(host, "services.a.links"), "left out"));
  CHECK(says(reported(host, "services.b.links"), "left out: a is only on the host network"));
  CHECK(says(reported(host, "services.b.links"), "becomes the alias self of b"));
  CHECK(says(wrong(run({service("    network_mode: none\n")})), "Swarm has no such network"));
}

TEST_CASE("networks limited to one node are refused") {
  for (const char* driver : {"macvlan", "ipvlan", "host", "null", "none"}) {
    const ComposeResult result =
        run({service("    networks: [n]\n") + "networks: {n: {driver: \"" + driver + "\"}}\n"});
    CHECK(says(wrong(result), std::string(driver) + " network exists on one node only"));
  }
  CHECK(wrong(run({service("") + "networks: {n: {driver: some/plugin}}\n"})) == "");
}

TEST_CASE("two mounts with one target become one") {
  const ComposeResult shm = run({service("    shm_size: 64m\n    tmpfs: \"/dev/shm/:size=1m\"\n")});
  CHECK(wrong(shm) == "");
  CHECK(value_at(shm, "services.a.volumes") == "{type: tmpfs, target: /dev/shm/, tmpfs: {size: 1048576}}");
  CHECK(says(reported(shm, "services.a.shm_size"), "left out: a mount at /dev/shm"));
  const ComposeResult twice = run({service("    volumes: [\"vv:/x\", \"/y:/x/\"]\n") + "volumes: {vv: }\n"});
  CHECK(value_at(twice, "services.a.volumes") == "{type: bind, source: /y, target: /x/}");
  CHECK(says(reported(twice, "services.a.volumes"), "a later one has the same target"));
}

TEST_CASE("sizes of a tmpfs become bytes") {
  const std::string of = "    volumes: [{type: tmpfs, target: /t, tmpfs: {size: ";
  const ComposeResult result = run({service(of + "10m}}]\n")});
  CHECK(value_at(result, "services.a.volumes.0.tmpfs.size") == "10485760");
  CHECK(says(reported(result, "services.a.volumes.tmpfs.size"), "becomes 10485760"));
  CHECK(value_at(run({service(of + "\"5\"}}]\n")}), "services.a.volumes.0.tmpfs.size") == "5");
  CHECK(says(wrong(run({service(of + "big}}]\n")})), "\"big\" is not a size"));
}

TEST_CASE("of two keys with the same meaning, the message names the effective one") {
  const ComposeResult result =
      run({service("    restart: on-failure:3\n    cpus: 2\n    mem_limit: 1g\n    deploy: "
                   "{restart_policy: {condition: any}, resources: {limits: {cpus: \"1\", "
                   "memory: 1g}}}\n")});
  CHECK(reported(result, "services.a.restart") == "left out: deploy.restart_policy is also set and takes precedence");
  CHECK(reported(result, "services.a.cpus") ==
        "left out: deploy.resources.limits.cpus is also set and takes precedence");
  CHECK(reported(result, "services.a.mem_limit") == "left out: deploy.resources.limits.memory already has this value");
  CHECK(value_at(result, "services.a.deploy.restart_policy.condition") == "any");
  CHECK(reported(run({service("    restart: on-failure:3\n")}), "services.a.restart") ==
        "becomes deploy.restart_policy: condition: on-failure, max_attempts: 3");
}

TEST_CASE("unusable ports are reported with the cause") {
  CHECK(says(wrong(run({service("    ports: [\"${P}:81-82\"]\n")})), "because it contains a variable"));
  CHECK(says(wrong(run({service("    ports: [\"80-81:80-83\"]\n")})), "two ranges of equal length"));
  CHECK(says(wrong(run({service("    ports: [\"1-65535:1-65535\"]\n")})), "more than 20000 ports in all"));
}

TEST_CASE("numbers with a variable use its default and are reported") {
  const std::string deploy =
      "    deploy: {replicas: \"${R:-5}\", placement: {max_replicas_per_node: \"${M:-2}\"}, resources: {reservations: "
      "{cpus: \"${C:-9}\", memory: \"${B}\"}}}\n";
  const ComposeResult result = run({service(deploy)});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.deploy.replicas") == "${R:-5}");
  CHECK(value_at(result, "services.a.deploy.placement.max_replicas_per_node") == "${M:-2}");
  CHECK(value_at(result, "services.a.deploy.resources.reservations") == "{cpus: ${C:-9}, memory: ${B?}}");
  REQUIRE(result.services.size() == 1);
  const model::Service& judged = result.services[0];
  CHECK(judged.count() == 5);
  CHECK(*judged.max_per_node == 2);
  CHECK(*judged.reserve->cpus == 9);
  CHECK(!judged.reserve->memory);
  REQUIRE(stackfile::deploy_time_values(judged).size() == 4);
  CHECK(says(reported(result, "services.a.deploy.resources.reservations.cpus"), "uses its default, 9"));
  CHECK(says(reported(result, "services.a.deploy.resources.reservations.memory"), "no default"));

  const ComposeResult said = run({service(deploy), "[services.a]\nreplicas = 3\nreserve = { cpus = 1 }\n"});
  CHECK(stackfile::deploy_time_values(said.services[0]).size() == 2);  // max_replicas_per_node and the memory
  const ComposeResult given = run({.compose = service(deploy), .variables = model::Variables{{"B", "64m"}}});
  CHECK(stackfile::deploy_time_values(given.services[0]).size() == 3);  // The shell may set the others.
  CHECK(*given.services[0].reserve->memory == 64 << 20);
}

TEST_CASE("a .env file that Compose would read is reported, with its variables") {
  ComposeCase given{.compose = service("    user: \"${WHO}\"\n    environment: [BARE]\n"),
                    .files = {{".env", "WHO=me\nBARE=1\nOTHER=x\n"}}};
  CHECK(says(reported(run(given), ".env"), "left out: Compose takes BARE, WHO from it"));
  given.variables = model::Variables{{"WHO", "me"}, {"BARE", "1"}};
  CHECK(reported(run(given), ".env") == "");
  given.variables.reset();
  given.files[".env"] = "OTHER=x\n";
  CHECK(reported(run(given), ".env") == "");
}

TEST_CASE("an unreadable compose file is reported with a suitable cure") {
  const ComposeResult gone = run({.compose = "", .stack_files = "\"gone.yml\""});
  CHECK(gone.findings.front().help == "paths are relative to the spec");
  const ComposeResult here = run({.compose = "", .stack_files = "\".\""});
  CHECK(here.findings.front().message.find("stack.compose: . ") == 0);
  const ComposeResult folder = run({.compose = "", .stack_files = "\"folder\""});
  CHECK(folder.findings.front().help == "name a file of at most 4 MiB that can be read");
}

TEST_CASE("features that Swarm cannot run are refused, with the consequence") {
  for (const auto& each : std::vector<std::pair<std::string, std::string>>{
           {"    healthcheck: {test: [curl, localhost]}\n",
            "a list must start with CMD, CMD-SHELL or NONE, not with curl"},
           {"    healthcheck: {test: [CMD]}\n", "CMD without a command"},
           {"    secrets: [{target: x}]\n", "an entry without source"},
           {"    deploy: {replicas: 10000000000}\n", "10000000000 is more than any Swarm can run"},
           {"    deploy: {placement: {max_replicas_per_node: 99999999999999999999}}\n",
            "is more than any Swarm can run"},
           {"    volumes: [{type: bind, target: /d}]\n", "has the type bind and no source"},
           {"    volumes: [{type: bind, source: '', target: /d}]\n", "has the type bind and no source"},
           {"    volumes: [{type: tmpfs, source: x, target: /d}]\n", "has the type tmpfs and the source x"},
           {"    volumes: [{type: bind, source: /a, target: /d, bind: {propagation: foo}}]\n", "propagation"},
           {"    credential_spec: {file: a, registry: b}\n", "given with one of config, file and registry"}}) {
    CAPTURE(each.first);
    const ComposeResult result = run({service(each.first)});
    CHECK(says(wrong(result), each.second));
    REQUIRE_FALSE(result.findings.empty());
    CHECK(result.findings.front().file == "docker-compose.yml");
    CHECK(result.findings.front().where.line == 4);
  }
  CHECK(wrong(run({service("    ports: [{target: 80, published: 81, protocol: UDP, mode: ingress}]\n")})) == "");
  CHECK(says(wrong(run({service("    <<: {init: true}\n    <<: {tty: true}\n")})), "<< is written twice"));
}

TEST_CASE("an unknown word in a port becomes what deploy reads") {
  const ComposeResult icmp = run({service("    ports: [{target: 80, protocol: icmp}]\n")});
  CHECK(wrong(icmp) == "");
  CHECK(value_at(icmp, "services.a.ports.0.protocol") == "tcp");
  CHECK(says(reported(icmp, "services.a.ports.protocol"), "\"icmp\" is not one of tcp, udp, sctp"));
  const ComposeResult bridge = run({service("    ports: [{target: 80, mode: bridge}]\n")});
  CHECK(value_at(bridge, "services.a.ports.0.mode") == "ingress");
  CHECK(says(reported(bridge, "services.a.ports.mode"), "\"bridge\" is not one of ingress, host"));
}

TEST_CASE("ports in any YAML number format; invalid mounts are removed; generic resources stay whole numbers") {
  CHECK(value_at(run({service("    ports: [1_000, 0x50]\n")}), "services.a.ports.0.target") == "1000");
  CHECK(value_at(run({service("    ports: [1_000, 0x50]\n")}), "services.a.ports.1.target") == "80");
  CHECK(value_at(run({service("    ports: [{target: 80, published: +8081}]\n")}), "services.a.ports.0.published") ==
        "8081");
  const ComposeResult nameless = run({service("    labels: [\"\", a=b]\n")});
  CHECK(wrong(nameless) == "");
  CHECK(says(reported(nameless, "services.a.labels"), "\"\" has no name"));
  const ComposeResult tmpfs = run({service("    tmpfs: [run, /run]\n")});
  CHECK(value_at(tmpfs, "services.a.volumes.0.target") == "/run");
  CHECK(says(reported(tmpfs, "services.a.tmpfs"), "\"run\" is not an absolute path"));
  const std::string odd =
      "    deploy: {resources: {reservations: {generic_resources: [{discrete_resource_spec: {kind: a}}]}}}\n";
  const std::string path = "services.a.deploy.resources.reservations.generic_resources.0.discrete_resource_spec.kind";
  CHECK(value_at(run({service(odd)}), path) == "a");
}

TEST_CASE("a disabled health check stays disabled") {
  const ComposeResult off = run({service("    healthcheck: {disable: true, test: [CMD, ls]}\n")});
  CHECK(wrong(off) == "");
  CHECK(value_at(off, "services.a.healthcheck.disable") == "true");
  CHECK(value_at(off, "services.a.healthcheck.test") == "(none)");
  CHECK(says(reported(off, "services.a.healthcheck.test"), "left out: disable: true is also set"));
  CHECK(value_at(run({service("    healthcheck: {disable: false, test: ls}\n")}), "services.a.healthcheck.test") !=
        "(none)");
}

TEST_CASE("a config with content is external, and is named after that content") {
  const auto with = [](const std::string& keys) {
    return run({service("    configs: [c]\n") + "configs:\n  c: { " + keys + " }\n"});
  };
  CHECK(value_at(with("content: one"), "configs.c.external") == "true");
  CHECK(value_at(with("content: one"), "configs.c.name") != value_at(with("content: two"), "configs.c.name"));
  CHECK(says(wrong(with("content: one, file: c.txt")), "only one of file, content and environment"));
}

}  // namespace planner::test::losses_test
