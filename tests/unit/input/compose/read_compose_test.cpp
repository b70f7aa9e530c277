#include "planner/input/compose/read_compose.hpp"

#include <doctest/doctest.h>

#include <string>

#include "tests/support/compose_case.hpp"

namespace planner::test::read_compose_test {
namespace {

/// A service `a` with an image and these lines.
std::string service(const std::string& lines) { return "services:\n  a:\n    image: x\n" + lines; }

}  // namespace

TEST_CASE("keys move to their place in a stack") {
  const ComposeResult result = run({service(R"(    restart: on-failure:3
    scale: 4
    cpus: 1.5
    mem_limit: 1g
    mem_reservation: 256m
    pids_limit: 100
    platform: linux/arm64
    shm_size: 64m
    tmpfs: [/run, "/tmp:size=10m,noexec,uid=5"]
    container_name: old-name
)")});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.deploy.restart_policy") == "{condition: on-failure, max_attempts: 3}");
  CHECK(value_at(result, "services.a.deploy.replicas") == "4");
  CHECK(value_at(result, "services.a.deploy.resources.limits") == "{cpus: 1.5, memory: 1024M, pids: 100}");
  CHECK(value_at(result, "services.a.deploy.resources.reservations") == "{memory: 256M}");
  CHECK(value_at(result, "services.a.deploy.placement.constraints") ==
        "node.labels.role == worker | node.platform.arch == aarch64");
  CHECK(value_at(result, "services.a.volumes.2") == "{type: tmpfs, target: /dev/shm, tmpfs: {size: 67108864}}");
  CHECK(value_at(result, "services.a.volumes.1.tmpfs.size") == "10485760");
  CHECK(value_at(result, "services.a.networks.default.aliases") == "old-name");
  CHECK(value_at(result, "version") == "3.9");  // limits.pids
  CHECK(reported(result, "services.a.tmpfs").find("left out: the options uid=5,") != std::string::npos);
}

TEST_CASE("keys that deploy ignores are removed from the stack and reported with their line") {
  const ComposeResult result = run({service(R"(    build: .
    depends_on: {b: {condition: service_started}}
    privileged: true
    security_opt: [no-new-privileges]
    expose: ["80"]
    pull_policy: always
    x-mine: 1
  b: {image: y}
)")});
  CHECK(wrong(result) == "");
  for (const char* key : {"build", "depends_on", "privileged", "security_opt", "expose", "pull_policy", "x-mine"})
    CHECK(value_at(result, std::string("services.a.") + key) == "(none)");
  REQUIRE(result.changes.size() == 7);
  CHECK(result.changes[0].where.line == 4);
  CHECK(result.changes[2].path == "services.a.privileged");
  CHECK(result.changes[2].where.line == 6);
}

TEST_CASE("ports in every syntax become the long form") {
  const ComposeResult result = run({service(R"(    ports:
      - 9000
      - "8000-8001:80-81/udp"
      - "${P:-443}:443"
      - "10.0.0.1:99:99"
      - "127.0.0.1:98:98"
      - {target: 70, published: "7000", mode: host}
)")});
  CHECK(value_at(result, "services.a.ports.0") == "{target: 9000, protocol: tcp, mode: ingress}");
  CHECK(value_at(result, "services.a.ports.2") == "{target: 81, published: 8001, protocol: udp, mode: ingress}");
  CHECK(value_at(result, "services.a.ports.3") == "{target: 99, published: 99, protocol: tcp, mode: ingress}");
  CHECK(value_at(result, "services.a.ports.4") == "{target: 70, published: 7000, protocol: tcp, mode: host}");
  CHECK(value_at(result, "services.a.ports.5") == "{target: 443, published: ${P:-443}, protocol: tcp, mode: ingress}");
  CHECK(value_at(result, "services.a.ports.6") == "(none)");
  CHECK(reported(result, "services.a.ports.host_ip").find("cannot publish on 127.0.0.1 only") != std::string::npos);
  for (const char* port : {"\"0\"", "\"70000\"", "\"a:b\"", "\"80-70\"", "\"1-3:1-2\"", "\"1:2:3:4\"", "\"\""})
    CHECK(wrong(run({service(std::string("    ports: [") + port + "]\n")})).find("is not a port") != std::string::npos);
}

TEST_CASE("volumes in every syntax become the long form, with paths relative to the spec") {
  const ComposeResult result = run({.compose = "",
                                    .files = {{"app/c.yml", service(R"(    volumes:
      - data:/data:ro
      - /anonymous
      - ./conf:/etc/a
      - ../up:/up:rshared
      - "${DIR:-data}:/x"
      - {type: volume, source: data, target: /y, volume: {nocopy: true}}
volumes: {data: }
)")}},
                                    .stack_files = "\"app/c.yml\""});
  CHECK(value_at(result, "services.a.volumes.0") == "{type: volume, source: data, target: /data, read_only: true}");
  CHECK(value_at(result, "services.a.volumes.1") == "{type: volume, target: /anonymous}");
  CHECK(value_at(result, "services.a.volumes.2") == "{type: bind, source: ./app/conf, target: /etc/a}");
  CHECK(value_at(result, "services.a.volumes.3") ==
        "{type: bind, source: ./up, target: /up, bind: {propagation: rshared}}");
  CHECK(value_at(result, "services.a.volumes.4") == "{type: volume, source: data, target: /x}");
  CHECK(value_at(result, "services.a.volumes.5") == "{type: volume, source: data, target: /y, volume: {nocopy: true}}");
}

TEST_CASE("the verdict has the values that are given, and the other variables stay until deploy time") {
  const std::string text =
      service("    hostname: $H-1\n    read_only: ${R:-true}\n    user: a$$b\n    deploy: {replicas: \"${N:-3}\"}\n");
  const ComposeResult kept = run({text});
  CHECK(value_at(kept, "services.a.hostname") == "${H?}-1");
  CHECK(value_at(kept, "services.a.read_only") == "${R:-true}");
  CHECK(value_at(kept, "services.a.user") == "a$$b");
  CHECK(value_at(kept, "services.a.deploy.replicas") == "${N:-3}");
  CHECK(reported(kept, "services.a.deploy.replicas").find("known only at deploy time") != std::string::npos);
  const ComposeResult valued = run({.compose = text, .variables = model::Variables{{"H", "h$"}, {"N", "7"}}});
  CHECK(value_at(valued, "services.a.hostname") == "h$$-1");
  CHECK(value_at(valued, "services.a.read_only") == "${R:-true}");
  CHECK(value_at(valued, "services.a.deploy.replicas") == "7");
  CHECK(wrong(run({service("    user: ${U:+x}\n")})) == "");
  CHECK(wrong(run({service("    user: a${\n")})).find("starts no variable") != std::string::npos);
  CHECK(wrong(run({.compose = service("    user: ${U:?say who}\n"), .variables = model::Variables{{"U", ""}}})) ==
        "services.a.user: U must be set: say who");
}

TEST_CASE("env files go into the environment, which takes precedence") {
  const ComposeResult result =
      run({.compose =
               service("    env_file: [one.env, {path: two.env, required: false}]\n    environment: {B: own, C: }\n"),
           .files = {{"one.env", "A='$x'\nB=file\nD=${V:-v}\n"}}});
  CHECK(value_at(result, "services.a.environment") == "A=$$x | B=own | D=${V:-v} | C");
  CHECK(wrong(run({service("    env_file: gone.env\n")})).find("gone.env cannot be read: there is no such file") !=
        std::string::npos);
}

TEST_CASE("values of an env file may use earlier lines and the service's environment") {
  const std::string text = "HOST=db\nURL=\"http://$HOST/${TAG:-1}\"\nPW=\"p\\$word\"\nOWN=$MINE\nONE=${HOST:+up}\n";
  ComposeCase given{.compose = service("    env_file: a.env\n    environment: {MINE: m}\n"),
                    .files = {{"a.env", text}}};
  ComposeResult result = run(given);
  CHECK(value_at(result, "services.a.environment") ==
        "HOST=db | URL=http://db/${TAG:-1} | PW=p$$word | OWN=m | ONE=up | MINE=m");
  CHECK(reported(result, "services.a.env_file").find("deploy would keep them literally") != std::string::npos);

  given.variables = model::Variables{{"HOST", "given"}};  // takes precedence in Compose
  CHECK(value_at(run(given), "services.a.environment.1") == "URL=http://given/${TAG:-1}");
}

TEST_CASE("an env file in format raw is copied literally") {
  const std::string raw = service("    env_file: [{path: a.env, format: raw}]\n");
  CHECK(value_at(run({.compose = raw, .files = {{"a.env", "A=\"b\" $C \n"}}}), "services.a.environment") ==
        "A=\"b\" $$C ");
  CHECK(wrong(run({service("    env_file: [{path: a.env, format: ini}]\n")})).find("has no format ini") !=
        std::string::npos);
}

TEST_CASE("the environments of all compose files take precedence over their env files") {
  const ComposeResult result =
      run({.compose = service("    env_file: a.env\n    environment: {A: own}\n"),
           .files = {{"a.env", "B=1\n"}, {"c.env", "A=file\nB=2\n"}, {"b.yml", "services: {a: {env_file: [c.env]}}\n"}},
           .stack_files = "\"docker-compose.yml\", \"b.yml\""});
  CHECK(value_at(result, "services.a.environment") == "B=2 | A=own");
}

TEST_CASE("several files are merged") {
  const ComposeResult result =
      run({.compose = service("    command: one\n    cap_add: [A, B]\n    tty: true\n    ports: [\"53:53/udp\"]\n"),
           .files = {{"b.yml",
                      "services:\n  a:\n    image: y\n    command: [two]\n    cap_add: [B, C]\n    tty: false\n    "
                      "ports: [\"53:53/tcp\"]\n  b: {image: z}\n"}},
           .stack_files = "\"docker-compose.yml\", \"b.yml\""});
  CHECK(value_at(result, "services.a.image") == "y");
  CHECK(value_at(result, "services.a.command") == "two");
  CHECK(value_at(result, "services.a.cap_add") == "A | B | C");
  CHECK(value_at(result, "services.a.tty") == "false");
  CHECK(value_at(result, "services.a.ports.1.protocol") == "tcp");
  CHECK(value_at(result, "services.b.image") == "z");
}

TEST_CASE("!reset removes a key, !override replaces it") {
  const ComposeResult result = run({.compose = service("    ports: [\"80:80\"]\n    cap_add: [A]\n    command: x\n"),
                                    .files = {{"b.yml",
                                               "services:\n  a:\n    ports: !override [\"90:90\"]\n    cap_add: !reset "
                                               "[]\n    command: !reset null\n"}},
                                    .stack_files = "\"docker-compose.yml\", \"b.yml\""});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.ports") == "{target: 90, published: 90, protocol: tcp, mode: ingress}");
  CHECK(value_at(result, "services.a.cap_add") == "(none)");
  CHECK(value_at(result, "services.a.command") == "(none)");
}

TEST_CASE("the spec decides the placement and takes precedence") {
  const ComposeResult result = run({service(R"(    environment: {A: "1"}
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      placement: {constraints: ["node.labels.disk == ssd"]}
      resources: {limits: {memory: 1g}}
)"),
                                    R"([services.a]
on = ["worker", "loadbalancer"]
replicas = 6
max_per_node = 2
env = { A = "$2", B = "3" }
limit = { memory = "2GiB" }
[services.own]
image = "own:1"
global = true
)"});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.deploy.replicas") == "6");
  CHECK(value_at(result, "services.a.deploy.endpoint_mode") == "dnsrr");
  CHECK(value_at(result, "services.a.deploy.placement.constraints") ==
        "node.labels.role != manager | node.labels.disk == ssd");
  CHECK(value_at(result, "services.a.deploy.placement.max_replicas_per_node") == "2");
  CHECK(value_at(result, "services.a.deploy.resources.limits.memory") == "2048M");
  CHECK(value_at(result, "services.a.environment") == "A=$$2 | B=3");
  CHECK(value_at(result, "services.own.deploy.mode") == "global");
}

TEST_CASE("what the spec says of a service replaces what the compose file says, key by key") {
  const std::string compose = service(R"(    command: old
    entrypoint: old
    working_dir: /old
    user: old
    stop_grace_period: 1s
    healthcheck: {test: [CMD, old]}
    networks: [old]
    volumes: ["old:/old"]
networks: {old: {}}
volumes: {old: {}}
)");
  CHECK(value_at(run({compose}), "services.a.command").find("old") != std::string::npos);
  const ComposeResult result = run({compose, R"([services.a]
image = "new:1"
command = ["new", "--all"]
entrypoint = ["/new"]
healthcheck = { test = ["CMD", "new"] }
)"});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.image") == "new:1");
  CHECK(value_at(result, "services.a.command") == "new | --all");
  CHECK(value_at(result, "services.a.entrypoint") == "/new");
  CHECK(value_at(result, "services.a.healthcheck.test") == "CMD | new");
  CHECK(value_at(result, "services.a.user") == "old");
}

TEST_CASE("network_mode: the default ones become the stack's own network") {
  for (const std::string mode : {"bridge", "default"}) {
    CAPTURE(mode);
    const ComposeResult result = run({service("    network_mode: " + mode + "\n")});
    CHECK(wrong(result) == "");
    CHECK(value_at(result, "services.a.network_mode") == "(none)");
    CHECK(value_at(result, "services.a.networks") == "(none)");
    CHECK(reported(result, "services.a.network_mode").find("becomes the stack's own network") != std::string::npos);
  }
}

TEST_CASE("networks of one node are refused, with what to do instead") {
  const auto cure = [](const std::string& driver) {
    const ComposeResult result = run({service("    networks: [n]\nnetworks: {n: {driver: " + driver + "}}\n")});
    CHECK(wrong(result).find("exists on one node only") != std::string::npos);
    return result.findings.at(0).help;
  };
  for (const char* driver : {"macvlan", "ipvlan"}) CHECK(cure(driver).find("--config-only") != std::string::npos);
  for (const char* driver : {"host", "none"}) CHECK(cure(driver).find("driver: overlay") != std::string::npos);
}

TEST_CASE("a secret has a file, a driver, or is external") {
  const auto with = [](const std::string& secret) {
    return run({service("    secrets: [s]\nsecrets: {s: {" + secret + "}}\n")});
  };
  CHECK(wrong(with("")).find("neither file nor external") != std::string::npos);
  CHECK(wrong(with("driver: vault")) == "");
  CHECK(value_at(with("driver: vault"), "secrets.s") == "{driver: vault}");
}

TEST_CASE("generic resources: whole ones count, others are left as they are") {
  const ComposeResult result = run({service(R"(    deploy:
      resources:
        reservations:
          generic_resources:
            - discrete_resource_spec: {kind: gpu, value: 2}
            - discrete_resource_spec: {kind: ssd}
)")});
  REQUIRE(result.services.size() == 1);
  REQUIRE(result.services[0].reserve);
  REQUIRE(result.services[0].reserve->generic_amounts().size() == 1);
  CHECK(result.services[0].reserve->generic_amounts()[0].first == "gpu");
  CHECK(value_at(result, "services.a.deploy.resources.reservations.generic_resources").find("ssd") !=
        std::string::npos);
}

TEST_CASE("a service split by zone keeps its aliases and loses its ingress ports") {
  const ComposeResult result =
      run({service("    ports: [\"80:80\", \"${P}:81\"]\n    container_name: web\n"), "[services.a]\nper_zone = 2\n"});
  CHECK(value_at(result, "services.a-fra-b.networks.default.aliases") == "a | web");
  CHECK(value_at(result, "services.a-fra-b.ports") == "(none)");
  CHECK(value_at(result, "services.a-fra-b.deploy.replicas") == "2");
}

TEST_CASE("a service with a profile runs if the spec names it") {
  const std::string text = service("  b:\n    image: y\n    profiles: [extra]\n");
  const ComposeResult without = run({text});
  CHECK(value_at(without, "services.b.image") == "(none)");
  CHECK(reported(without, "services.b").find("[services.b]") != std::string::npos);
  CHECK(value_at(run({text, "[services.b]\nreplicas = 2\n"}), "services.b.deploy.replicas") == "2");
}

TEST_CASE("configs get a name from their content, bridges become overlays, external objects stay unchanged") {
  ComposeCase given{service("    configs: [c]\n    networks: [n, e]\n") +
                        "configs: {c: {file: ./c.txt}}\nnetworks: {n: {driver: bridge, attachable: true}, e: "
                        "{external: {name: real}}}\n",
                    "[network]\nmtu = 1420\n",
                    {{"c.txt", "one"}}};
  const ComposeResult one = run(given);
  CHECK(value_at(one, "configs.c.file") == "./c.txt");
  CHECK(value_at(one, "configs.c.name").starts_with("shop_c-"));
  CHECK(value_at(one, "networks.n") ==
        "{driver: overlay, driver_opts: {com.docker.network.driver.mtu: 1420}, attachable: true}");
  CHECK(value_at(one, "networks.e") == "{external: true, name: real}");
  given.files["c.txt"] = "two";
  CHECK(value_at(run(given), "configs.c.name") != value_at(one, "configs.c.name"));
  given.files["c.txt"] = "";
  CHECK(wrong(run(given)).find("has 0 bytes") != std::string::npos);
}

TEST_CASE("invalid input gives one clear finding each") {
  CHECK(wrong(run({"a: [\n"})).find("not YAML") != std::string::npos);
  CHECK(wrong(run({"services:\n\ta: 1\n"})).find("not YAML") != std::string::npos);
  CHECK(wrong(run({service("    image: y\n")})).find("image") != std::string::npos);
  CHECK(wrong(run({service("    <<: *gone\n")})).find("not YAML") != std::string::npos);
  CHECK(wrong(run({"- a\n"})).find("is not a mapping") != std::string::npos);
  CHECK(wrong(run({"services: {}\n"})).find("no service") != std::string::npos);
  CHECK(wrong(run({service("    restrat: no\n")})).find("does not know this key") != std::string::npos);
  CHECK(wrong(run({service("    networks: [gone]\n")})).find("gone is not defined") != std::string::npos);
  CHECK(wrong(run({"services: {a: {user: app}}\n"})).find("it has no image") != std::string::npos);
  CHECK(wrong(run({service("    extends: {service: b}\n")})).find("has no service b") != std::string::npos);
  CHECK(wrong(run({service("    network_mode: service:b\n")})).find("cannot share a network namespace") !=
        std::string::npos);
  CHECK(wrong(run({service("    deploy: {mode: global, replicas: 2}\n")})).find("no replicas") != std::string::npos);
  CHECK(wrong(run({"services: {a.b: {image: x}}\n"})).find("no dots") != std::string::npos);
  const ComposeResult unknown = run({service(""), "[services.aa]\nreplicas = 2\n"});
  CHECK(wrong(unknown) == "services.aa: docker-compose.yml has no such service, and the spec gives it no image");
  CHECK(unknown.findings.front().file == "cluster.toml");
  const ComposeResult gone = run({.compose = "", .stack_files = "\"gone.yml\""});
  CHECK(gone.findings.front().rule == "missing-file");
  CHECK(gone.findings.front().where.line == 8);
}

TEST_CASE("every spelling of a boolean means the same") {
  for (const std::string yes : {"true", "True", "TRUE"}) {
    const ComposeResult result =
        run({service("    volumes: [{type: bind, source: /a, target: /a, read_only: " + yes + "}]\n")});
    CHECK(result.services.at(0).volumes.at(0).read_only);
  }
  for (const std::string yes : {"True", "'${SHARED:-yes}'"})
    CHECK(wrong(run({service("    secrets: [key]\n") + "secrets: {key: {external: " + yes + "}}\n"})) == "");
  CHECK(value_at(run({service("    networks: [back]\n") + "networks: {back: {external: False}}\n"}),
                 "networks.back.external") == "(none)");
}

TEST_CASE("a variable may choose the volume") {
  const ComposeResult result = run({service("    volumes: [{type: volume, source: '${V:-data}', target: /a}]\n") +
                                    "volumes: {data: {driver: local}}\n"});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "volumes.data.driver") == "local");
}

TEST_CASE("an alias bomb and a very long list give one finding each") {
  std::string bomb = "x-a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
  for (int i = 1; i < 10; ++i) {
    bomb += "x-a" + std::to_string(i) + ": &a" + std::to_string(i) + " [";
    for (int j = 0; j < 10; ++j) bomb += "*a" + std::to_string(i - 1) + ", ";
    bomb += "]\n";
  }
  CHECK(run({bomb + service("")}).findings.size() == 1);
  std::string wide = "    cap_add: [";
  for (int i = 0; i < 3000; ++i) wide += "A, ";
  CHECK(wrong(run({service(wide + "]\n")})).find("3000 entries") != std::string::npos);
}

}  // namespace planner::test::read_compose_test
