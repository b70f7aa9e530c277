// Forms that files of known projects use, each held against what docker stack deploy makes of them.
#include <doctest/doctest.h>

#include <string>

#include "tests/support/compose_case.hpp"

namespace planner::test::real_files_test {
namespace {

std::string service(const std::string& lines) { return "services:\n  a:\n    image: x\n" + lines; }

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string constraints(const std::string& lines, const std::string& spec = "") {
  return value_at(run({service(lines), spec}), "services.a.deploy.placement.constraints");
}

}  // namespace

TEST_CASE("a file that says where its service runs is not contradicted") {
  CHECK(constraints("    deploy: {placement: {constraints: [node.role == manager]}}\n") == "node.role == manager");
  CHECK(constraints("    deploy: {placement: {constraints: [node.role != worker]}}\n") == "node.role != worker");
  CHECK(constraints("    deploy: {placement: {constraints: [node.hostname == m1]}}\n") == "node.hostname == m1");
  CHECK(constraints("    deploy: {mode: global}\n") == "(none)");
  CHECK(constraints("    deploy: {mode: global, placement: {constraints: [node.platform.os == linux]}}\n") ==
        "node.platform.os == linux");
  CHECK(constraints("    deploy: {placement: {constraints: [node.role == worker]}}\n") ==
        "node.labels.role == worker | node.role == worker");
  CHECK(constraints("    deploy: {placement: {constraints: [node.role == manager]}}\n",
                    "[services.a]\nreplicas = 2\n") == "node.role == manager");
  CHECK(constraints("    deploy: {mode: global}\n", "[services.a]\non = \"worker\"\n") == "node.labels.role == worker");
}

TEST_CASE("names in lists may hold variables, as docker replaces them there; keys of a mapping are literal") {
  const ComposeResult list = run({service(R"yaml(    deploy:
      labels: ["traefik.http.routers.${STACK}-web.rule=Host(`a.example`)", plain=1]
    environment: ["${PREFIX:-APP}_HOST=db", PLAIN=1]
)yaml")});
  CHECK(wrong(list) == "");
  CHECK(value_at(list, "services.a.deploy.labels") ==
        "plain=1 | traefik.http.routers.${STACK?}-web.rule=Host(`a.example`)");
  CHECK(value_at(list, "services.a.environment") == "${PREFIX:-APP}_HOST=db | PLAIN=1");
  const ComposeResult map = run({service("    deploy: {labels: {'a.${B}': 1}}\n")});
  CHECK(value_at(map, "services.a.deploy.labels") == "a.$${B}=1");
}

TEST_CASE("an address in the default of a variable counts: a private port does not become public") {
  for (const char* port : {"${P:-127.0.0.1:13306}:3306", "${BIND:-127.0.0.1}:13306:3306"}) {
    const ComposeResult result = run({service(std::string("    ports: ['") + port + "']\n")});
    CHECK(wrong(result) == "");
    CHECK(value_at(result, "services.a.ports") == "(none)");
    CHECK(says(reported(result, "services.a.ports.host_ip"), "cannot publish on 127.0.0.1 only"));
  }
  const ComposeResult one = run({service("    ports: ['${P:-192.0.2.1:80}:80']\n")});
  CHECK(value_at(one, "services.a.ports.0") == "{target: 80, published: 80, protocol: tcp, mode: ingress}");
  CHECK(says(reported(one, "services.a.ports.host_ip"), "is meant for the address 192.0.2.1"));
  CHECK(value_at(run({service("    ports: ['${P:-}:80']\n")}), "services.a.ports.0") ==
        "{target: 80, protocol: tcp, mode: ingress}");
}

TEST_CASE("COMPOSE_PROFILES switches services on") {
  const std::string file = "services:\n  a: {image: x}\n  b: {image: y, profiles: [full]}\n";
  const auto with = [&](const std::string& profiles) {
    return value_at(run({.compose = file, .variables = model::Variables{{"COMPOSE_PROFILES", profiles}}}),
                    "services.b.image");
  };
  CHECK(with("full") == "y");
  CHECK(with("other, full") == "y");
  CHECK(with("*") == "y");
  CHECK(with("other") == "(none)");
  const ComposeResult hinted = run({.compose = file, .files = {{".env", "COMPOSE_PROFILES=full\n"}}});
  CHECK(says(reported(hinted, "services.b"), "--env-file"));
}

TEST_CASE("a default is literal where it is no template") {
  const ComposeResult result = run({service("    environment: {HASH: '${HASH:-$2y$05$abc}'}\n")});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "services.a.environment") == "HASH=${HASH:-$2y$05$abc}");
}

TEST_CASE("restart with a variable counts as its default") {
  const auto policy = [](const std::string& value) {
    return value_at(run({service("    restart: " + value + "\n")}), "services.a.deploy.restart_policy");
  };
  CHECK(policy("${R:-unless-stopped}") == "{condition: any}");
  CHECK(policy("${R:-on-failure:3}") == "{condition: on-failure, max_attempts: 3}");
  CHECK(policy("${R}") == "(none)");
}

TEST_CASE("an empty list of aliases is no setting of a network") {
  const auto stack = [](const std::string& network) {
    return run({service("    networks: {n: " + network + "}\n") + "networks: {n: {}}\n"}).stack;
  };
  CHECK(stack("{aliases: []}") == stack("{}"));
  CHECK(stack("{aliases: [b]}") != stack("{}"));
}

TEST_CASE("a default that deploy refuses counts as no default") {
  const ComposeResult restart = run({service("    restart: ${R:-5}\n")});
  CHECK(wrong(restart) == "");
  CHECK(reported(restart, "services.a.restart").starts_with("left out: the value of ${R:-5} is unknown now"));
  CHECK(wrong(run({service("    restart: '5'\n")})).find("is not one of no, always") != std::string::npos);
  CHECK(wrong(run({service("    deploy: {mode: '${M:-5}'}\n")})).find("known only at deploy time") !=
        std::string::npos);
}

TEST_CASE("a variable counts as its default where deploy takes none, or where it decides how the stack is written") {
  const auto converted = [](const std::string& lines, const std::string& path) {
    const ComposeResult result = run({service("    " + lines + "\n")});
    CHECK(wrong(result) == "");
    return value_at(result, "services.a." + path);
  };
  CHECK(converted("deploy: {mode: '${M:-global}'}", "deploy.mode") == "global");
  CHECK(converted("network_mode: ${N:-host}", "networks") == "host");
  CHECK(converted("network_mode: ${N:-bridge}", "networks") == "(none)");
  CHECK(converted("shm_size: ${S:-64m}", "volumes.0.tmpfs.size") == "67108864");
  CHECK(converted("pids_limit: ${P:-100}", "deploy.resources.limits.pids") == "100");
  CHECK(converted("cpu_quota: ${Q:-50000}", "deploy.resources.limits.cpus") == "0.5");
  CHECK(converted("init: ${I:-true}", "init") == "true");
  CHECK(converted("ports: ['${P:-8080:80}']", "ports.0") ==
        "{target: 80, published: 8080, protocol: tcp, mode: ingress}");
  CHECK(converted("ports: ['${P:-8000-8001}:8000-8001']", "ports.1.published") == "8001");
  CHECK(converted("tmpfs: ['${T:-/run}']", "volumes.0.target") == "/run");
  CHECK(converted("tmpfs: ['${T:-/run}:size=${S:-1m}']", "volumes.0.tmpfs.size") == "1048576");
  const ComposeResult env = run({.compose = service("    env_file: ['${E:-a.env}']\n"), .files = {{"a.env", "A=1\n"}}});
  CHECK(value_at(env, "services.a.environment") == "A=1");
  CHECK(says(wrong(run({service("    shm_size: ${S}\n")})), "is not a size"));
}

TEST_CASE("version 2 is dropped") {
  for (const char* version : {"2", "'2.4'", "'1'"}) {
    const ComposeResult result = run({"version: " + std::string(version) + "\n" + service("")});
    CHECK(wrong(result) == "");
    CHECK(says(reported(result, "version"), "docker stack deploy reads only 3.0 to 3."));
  }
}

TEST_CASE("the file of a secret may be made later") {
  const ComposeResult result = run({service("    secrets: [s]\nsecrets: {s: {file: ./s.txt}}\n")});
  CHECK(wrong(result) == "");
  CHECK(value_at(result, "secrets.s") == "{file: ./s.txt}");
  CHECK(says(reported(result, "secrets.s.file"), "s.txt cannot be read"));
}

TEST_CASE("platforms in every form that images use") {
  const auto placed = [](const std::string& platform) {
    const std::string all = constraints("    platform: " + platform + "\n");
    const std::string workers = "node.labels.role == worker";
    return all == workers ? "" : all.substr(workers.size() + 3);
  };
  CHECK(placed("linux/amd64/v3") == "node.platform.arch == x86_64");
  CHECK(placed("amd64") == "node.platform.arch == x86_64");
  CHECK(placed("linux/arm64/v8") == "node.platform.arch == aarch64");
  CHECK(placed("linux/arm") == "node.platform.arch == armv7l");
  CHECK(placed("linux") == "");
  CHECK(placed("linux/386") == "");  // nodes of x86_64 run it too
  CHECK(placed("windows") == "node.platform.os == windows");
  CHECK(placed("windows/amd64") == "node.platform.os == windows | node.platform.arch == x86_64");
  CHECK(placed("\"${P:-linux/arm64}\"") == "node.platform.arch == aarch64");
}

TEST_CASE("Traefik's labels are on the service too, where it reads them in a Swarm") {
  const ComposeResult result = run({service("    labels: [traefik.enable=true, mine=1]\n")});
  CHECK(value_at(result, "services.a.deploy.labels") == "{traefik.enable: true}");
  CHECK(value_at(result, "services.a.labels") == "{traefik.enable: true, mine: 1}");
}

}  // namespace planner::test::real_files_test
