// Rules on stack files, beyond their examples: when they report, and when they must not.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "tests/support/outcome.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::stack_rules_test {
namespace {

using Rules = std::vector<std::string>;

Rules reported(const std::string& services, const std::string& objects = "") {
  return rules_of(judge_file({"s.yml", "version: \"3.8\"\nservices:\n" + services + objects}));
}

Rules with_constraints(const std::string& list) {
  return reported("  s: {image: box:1, deploy: {placement: {constraints: " + list + "}}}\n");
}

TEST_CASE("constraints that exclude each other, and those that can both hold") {
  const Rules never{"constraint-never-met"};
  CHECK(with_constraints("[node.role == worker, node.role == manager]") == never);
  CHECK(with_constraints("[node.role != worker, NODE.ROLE != manager]") == never);
  CHECK(with_constraints("[node.labels.a == b, node.labels.a == c]") == never);
  CHECK(with_constraints("[node.labels.a == b, node.labels.a != B]") == never);
  CHECK(with_constraints("[node.platform.arch == amd64]") == never);
  CHECK(with_constraints("[node.region != eu]") == never);
  CHECK(with_constraints("[node.ip == foo]") == never);
  CHECK(with_constraints("[node.ip != 10.0.0.256]") == never);
  CHECK(with_constraints("[node.ip != fd00::1, node.ip == 10.0.0.1]").empty());
  CHECK(with_constraints("[node.labels.a == b, node.labels.a == B]").empty());
  CHECK(with_constraints("[node.labels.a == b, node.labels.A == c]").empty());
  CHECK(with_constraints("[node.labels.a != b, node.labels.a != c]").empty());
  CHECK(with_constraints("[node.role == worker, 'node.labels.a == ${ZONE}', engine.labels.x == y]").empty());
  CHECK(with_constraints("[node.ip == 10.0.0.0/8, node.ip == 10.1.0.0/16, node.platform.arch == x86_64]").empty());
}

TEST_CASE("external: false is no external volume: its driver counts") {
  const auto with = [](const std::string& external) {
    return reported("  s: {image: box:1, volumes: ['data:/d']}\n",
                    "volumes: {data: {external: " + external + ", driver: vieux/sshfs}}\n");
  };
  CHECK(with("false") == Rules{"single-writer-runs-twice"});
  CHECK_FALSE(with("true").empty());
  CHECK(with("true") != with("false"));
}

TEST_CASE("a service's name leaves room for the stack's: Swarm allows 63 characters for both and the _ between them") {
  const auto named = [](std::size_t size) { return reported("  " + std::string(size, 'a') + ": {image: box:1}\n"); };
  CHECK(named(54).empty());
  CHECK(named(55) == Rules{"name-refused"});
}

TEST_CASE("numbers at the ends of their ranges") {
  const auto limited = [](const std::string& keys) {
    return reported("  s: {image: box:1, deploy: {resources: {limits: {" + keys + "}}}}\n");
  };
  CHECK(limited("cpus: '0'").empty());
  CHECK(limited("cpus: '0.01'").empty());
  CHECK(limited("cpus: '0.001'") == Rules{"task-rejected"});
  CHECK(limited("cpus: '0.0009'") != Rules{});
}

TEST_CASE("ports conflict in one protocol, in the ingress network, over ranges; host ports of two services do not") {
  const auto ports = [](const std::string& a, const std::string& b) {
    return reported("  s: {image: box:1, ports: [" + a + "]}\n  t: {image: box:1, ports: [" + b + "]}\n");
  };
  const std::string host = "{target: 1, published: 80, mode: host}";
  CHECK(ports("'80:80'", "'79-81:79-81'") == Rules{"port-clash"});
  CHECK(ports("'80:80'", host) == Rules{"port-clash"});
  CHECK(ports(host, host).empty());
  CHECK(ports("'80:80'", "'80:80/udp'").empty());
  CHECK(ports("80", "80").empty());
  CHECK(ports("'${P}:80'", "'${P}:80'").empty());
  CHECK(reported("  s: {image: box:1, ports: [80], deploy: {endpoint_mode: dnsrr}}\n") == Rules{"port-clash"});
}

TEST_CASE("the objects of a service must exist; default, unknown and anonymous ones need no entry") {
  const Rules missing{"object-undefined"};
  CHECK(reported("  s: {image: box:1, networks: [net]}\n") == missing);
  CHECK(reported("  s: {image: box:1, volumes: ['data:/d']}\n") == missing);
  CHECK(reported("  s: {image: box:1, secrets: [{source: k}]}\n") == missing);
  CHECK(reported("  s: {image: box:1, configs: [c]}\n") == missing);
  CHECK(reported("  s: {image: box:1, volumes: ['${DIR:-data}:/y']}\n") == missing);
  CHECK(reported("  s: {image: box:1, networks: [default], volumes: ['/d', '/opt:/x', '/srv:/srv', '${DIR}:/y']}\n")
            .empty());
}

TEST_CASE(
    "a local volume of a service that may move; not if it is pinned or global, or the volume is a network share") {
  const auto with = [](const std::string& deploy, const std::string& volume) {
    return reported("  s: {image: box:1, volumes: ['data:/d'], deploy: {" + deploy + "}}\n",
                    "volumes: {data: " + volume + "}\n");
  };
  const Rules left{"volume-left-behind"};
  CHECK(with("", "") == left);
  CHECK(with("placement: {constraints: [node.role == manager]}", "") == left);
  CHECK(with("placement: {constraints: [node.labels.x == y]}", "").empty());
  CHECK(with("mode: global", "").empty());
  const Rules shared{"single-writer-runs-twice"};
  CHECK(with("", "{driver: rclone}") == shared);
  CHECK(with("", "{driver_opts: {type: nfs, o: 'addr=192.0.2.1', device: ':/x'}}") == shared);
  CHECK(with("", "{external: true}").empty());
}

TEST_CASE("networks that services cannot use: by driver, by external name; unused and other ones are accepted") {
  const Rules refused{"network-refused"};
  const std::string on_net = "  s: {image: box:1, networks: [net]}\n";
  for (const std::string driver : {"bridge", "host", "'null'"})
    CHECK(reported(on_net, "networks: {net: {driver: " + driver + "}}\n") == refused);
  for (const std::string name : {"ingress", "none", "docker_gwbridge"})
    CHECK(reported(on_net, "networks: {net: {external: true, name: " + name + "}}\n") == refused);
  for (const std::string name : {"host", "bridge", "proxy"})
    CHECK(reported(on_net, "networks: {net: {external: true, name: " + name + "}}\n").empty());
  CHECK(reported("  s: {image: box:1}\n", "networks: {default: {driver: bridge}}\n") == refused);
  CHECK(reported("  s: {image: box:1}\n", "networks: {net: {driver: bridge}}\n").empty());
  CHECK(reported(on_net, "networks: {net: {driver: overlay}}\n").empty());
  CHECK(reported(on_net, "networks: {net: {driver: '${DRIVER}'}}\n").empty());
}

TEST_CASE("two of a kind with one target; different kinds, variables and anonymous volumes are accepted") {
  const Rules twice{"target-twice"};
  const std::string files = "secrets: {k: {external: true}, l: {external: true}}\n";
  CHECK(reported("  s: {image: box:1, volumes: ['/srv:/d', {type: tmpfs, target: /d}]}\n") == twice);
  CHECK(reported("  s: {image: box:1, secrets: [k, k]}\n", files) == twice);
  CHECK(reported("  s: {image: box:1, secrets: [k, {source: l, target: k}]}\n", files) == twice);
  CHECK(reported("  s: {image: box:1, configs: [{source: c, target: /x}, {source: c, target: /x}]}\n",
                 "configs: {c: {external: true}}\n") == twice);
  CHECK(reported("  s: {image: box:1, secrets: [k, {source: k, target: l}], volumes: ['/srv:/d', '/srv:/e']}\n", files)
            .empty());
  CHECK(reported("  s: {image: box:1, volumes: [{type: bind, source: /srv, target: '${T}'}, {type: bind, source: /opt, "
                 "target: "
                 "'${T}'}]}\n")
            .empty());
}

TEST_CASE("a driver is a mistake, a plugin or Docker's own; each is reported once") {
  const auto severities = [](const std::string& text) {
    std::string result;
    for (const text::Finding& finding : only(judge_file({"s.yml", text}), "driver-not-built-in"))
      result += (result.empty() ? "" : " ") + std::string(text::name_of(finding.severity));
    return result;
  };
  const auto logging = [&](const std::string& driver) {
    const std::string service = ": {image: box:1, logging: {driver: " + driver + "}}\n";
    return severities("services:\n  s" + service + "  t" + service);
  };
  CHECK(logging("jsonfile") == "warning");
  CHECK(logging("loki") == "");
  CHECK(logging("grafana/loki-docker-driver:3") == "");
  for (const char* own : {"json-file", "local", "journald", "none", "''", "'${LOG_DRIVER}'"}) CHECK(logging(own) == "");
  const auto volume = [&](const std::string& keys) {
    return severities("services:\n  s: {image: box:1, volumes: ['d:/d']}\nvolumes:\n  d: {" + keys + "}\n");
  };
  CHECK(volume("driver: lcoal") == "warning");
  CHECK(volume("driver: local-persist") == "");
  CHECK(volume("driver: local") == "");
  CHECK(volume("external: true") == "");
  const auto network = [&](const std::string& driver) {
    return severities("services:\n  s: {image: box:1, networks: [back]}\nnetworks:\n  back: {driver: " + driver +
                      "}\n");
  };
  CHECK(network("overaly") == "warning");
  CHECK(network("weaveworks/net-plugin:2.8.1") == "");
  CHECK(network("overlay") == "");
}

TEST_CASE("values that only the nodes refuse: files without limit, a flag that is none, an MTU that is no number") {
  const auto rejected = [](const std::string& keys, const std::string& top = "") {
    return only(judge_file({"s.yml", "services:\n  s: {image: box:1, " + keys + "}\n" + top}), "task-rejected").size();
  };
  CHECK(rejected("ulimits: {nofile: -1}") == 1);
  CHECK(rejected("ulimits: {nofile: 65536, memlock: -1, nproc: {soft: 5, hard: -1}}") == 0);
  CHECK(rejected("logging: {driver: local, options: {compress: maybe}}") == 1);
  CHECK(rejected("logging: {driver: local, options: {compress: 'true'}}") == 0);
  const auto mtu = [&](const std::string& value) {
    return rejected("networks: [back]",
                    "networks: {back: {driver_opts: {com.docker.network.driver.mtu: " + value + "}}}\n");
  };
  CHECK(mtu("abc") == 1);
  CHECK(mtu("1450") == 0);
  CHECK(mtu("'${MTU}'") == 0);
}

TEST_CASE("registries that ask for a login are named once each") {
  const auto findings = only(judge_file({"s.yml",
                                         "services:\n"
                                         "  a: {image: '123456789012.dkr.ecr.eu-west-1.amazonaws.com/a:1'}\n"
                                         "  b: {image: '123456789012.dkr.ecr.eu-west-1.amazonaws.com/b:1'}\n"
                                         "  c: {image: 'europe-docker.pkg.dev/shop/c:1'}\n"
                                         "  d: {image: 'public.ecr.aws/nginx/nginx:1.27'}\n"
                                         "  e: {image: 'registry.example:5000/e:1'}\n"}),
                             "registry-login-missing");
  REQUIRE(findings.size() == 2);
  CHECK(findings[0].where.line == 2);
  CHECK(findings[0].message.find("12 hours") != std::string::npos);
  CHECK(findings[1].where.line == 4);
}

TEST_CASE("restart attempts without a window finally leave a slot empty; a window gets no finding") {
  const auto policy = [](const std::string& keys) {
    return reported("  s: {image: box:1, deploy: {restart_policy: {" + keys + "}}}\n");
  };
  const Rules empty{"replica-not-replaced"};
  CHECK(policy("max_attempts: 3") == empty);
  CHECK(policy("condition: any, max_attempts: 1, window: 0s") == empty);
  CHECK(policy("max_attempts: 3, window: 10m").empty());
  CHECK(policy("max_attempts: 0").empty());
  CHECK(policy("max_attempts: '${N}'").empty());
  CHECK(policy("condition: none, max_attempts: 3").empty());  // a single attempt is intended
  const auto short_form = [](const std::string& keys) {
    const Rules rules = reported("  s: {image: box:1, " + keys + "}\n");
    return std::ranges::count(rules, "replica-not-replaced");
  };
  CHECK(short_form("restart: 'on-failure:5'") == 2);  // also as on-failure does
  CHECK(short_form("restart: on-failure") == 1);      // a process that ends well on a reboot has not failed
  CHECK(short_form("restart: 'on-failure:5', deploy: {restart_policy: {condition: any}}") == 0);
}

TEST_CASE("restart: what the Swarm ignores is reported once; effective values and explicit conditions are not") {
  const auto restart = [](const std::string& keys) { return reported("  s: {image: box:1, " + keys + "}\n"); };
  const Rules lost{"restart-not-obeyed"}, obeyed{"stack-key-ignored"};
  CHECK(restart("restart: 'no'") == lost);
  CHECK(restart("restart: no") == lost);  // in place of word-read-two-ways, whose cure would not help
  CHECK(restart("restart: 'no', deploy: {mode: global}") == lost);
  CHECK(restart("restart: 'no', deploy: {restart_policy: {delay: 3s}}") == lost);
  CHECK(restart("restart: on-failure, deploy: {restart_policy: {delay: 3s}}") == lost);
  CHECK(restart("restart: 'on-failure:3', deploy: {restart_policy: {delay: 3s}}") == lost);
  CHECK(restart("restart: on-failure") == Rules{"stack-key-ignored", "replica-not-replaced"});
  CHECK(restart("restart: always").empty());  // as Swarm does without it
  CHECK(restart("restart: '${R:-unless-stopped}'").empty());
  CHECK(restart("restart: unless-stopped, deploy: {restart_policy: {delay: 3s}}").empty());
  CHECK(restart("restart: 'no', deploy: {restart_policy: {condition: none}}") == obeyed);
  CHECK(restart("restart: 'no', deploy: {restart_policy: {condition: any}}") == obeyed);
  CHECK(restart("restart: on-failure, deploy: {restart_policy: {condition: any}}") == obeyed);
  CHECK(restart("restart: 'no', deploy: {mode: replicated-job}") == obeyed);
  CHECK(restart("restart: '${R:-no}'") == lost);
  CHECK(restart("restart: '${R}'") == obeyed);
  CHECK(restart("deploy: {restart_policy: {condition: '${C:-on-failure}'}}") == Rules{"replica-not-replaced"});
  CHECK(restart("restart: 'no', deploy: {replicas: 0}").empty());
  CHECK(restart("deploy: {replicas: 0, restart_policy: {condition: on-failure}}").empty());
  CHECK(restart("restart: 'no', deploy: {mode: '${MODE}'}") == obeyed);
  CHECK(restart("restart: 'no', deploy: {restart_policy: {condition: '${C}'}}") == obeyed);
}

TEST_CASE("restart: the message names the effect, the cure the correct key") {
  const auto one = [](const std::string& keys) {
    const std::string text = "version: \"3.8\"\nservices:\n  s: {image: box:1, " + keys + "}\n";
    const std::vector<text::Finding> findings = judge_file({"s.yml", text});
    REQUIRE(findings.size() == 1);
    return findings.front().message + "\n" + findings.front().help;
  };
  const auto has = [](const std::string& text, const char* part) { return text.find(part) != std::string::npos; };
  CHECK(has(one("restart: 'no'"), "5 s later"));
  CHECK(has(one("restart: 'no'"), "swarmplan.once=true"));
  CHECK_FALSE(has(one("restart: 'no'"), "clients before"));
  CHECK(has(one("restart: no"), "clients before 28.0 refuse"));
  CHECK(has(one("restart: 'no', deploy: {mode: global}"), "condition: none"));
  CHECK_FALSE(has(one("restart: 'no', deploy: {restart_policy: {delay: 3s}}"), "5 s"));
  CHECK(has(one("restart: 'on-failure:3', deploy: {restart_policy: {delay: 3s}}"), "\"on-failure:3\" is not obeyed"));
  CHECK(has(one("restart: 'on-failure:3', deploy: {restart_policy: {delay: 3s}}"), "max_attempts: 3"));
  CHECK_FALSE(has(one("restart: on-failure, deploy: {restart_policy: {delay: 3s}}"), "max_attempts"));
  CHECK(has(one("restart: 'no', deploy: {mode: replicated-job}"), "has no effect"));
  CHECK(has(one("restart: always, deploy: {restart_policy: {condition: none}}"), "has no effect"));
}

TEST_CASE("dollar signs meant for the container: its own variables and hashes; not those for deploy time") {
  const Rules lost{"dollar-unescaped"};
  CHECK(reported("  s: {image: box:1, environment: {A: '1'}, command: 'sh -c \"echo $A\"'}\n") == lost);
  CHECK(reported("  s: {image: box:1, environment: ['A=1'], healthcheck: {test: [CMD, 'ls ${A}']}}\n") == lost);
  CHECK(reported("  s: {image: box:1, environment: {A: '${A}'}, command: [a, $A]}\n").empty());
  CHECK(reported("  s: {image: box:1, command: [a, '--host=${HOST}', $$A]}\n").empty());
  CHECK(reported("  s: {image: box:1, environment: [A=1], command: '--keep=${A:-24h}'}\n").empty());
  CHECK(reported("  s: {image: box:1, labels: {a: 'me:$$apr1$$salt$$hash'}}\n").empty());
}

/// "warning stack-unplaceable db", once for each rule and service.
std::set<std::string> rules_of_written(const std::string& spec) {
  const cli::test::Outcome written = cli::test::run({"stack", spec});
  REQUIRE(written.code == 0);
  const cli::test::TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", written.out);
  const cli::test::Outcome linted = cli::test::run({"lint", "--format", "json", spec, stack});
  std::set<std::string> reported;
  const nlohmann::json printed = nlohmann::json::parse(linted.out);
  for (const auto& finding : printed["findings"])
    if (finding["file"] == stack &&
        finding["rule"].get<std::string>() != "file-not-there")  // its paths begin next to the spec
      reported.insert(fmt::format("{} {} {}", finding["severity"].get<std::string>(),
                                  finding["rule"].get<std::string>(), finding.value("place", "")));
  return reported;
}

TEST_CASE("the printed stack of every example on its own layout: all findings apply to the spec too") {
  using Reported = std::set<std::string>;
  const std::map<std::string, Reported> chosen{
      // also reported by lint on the spec itself
      {"capacity.toml", {"warning start-first-deadlock proxy"}},
      // a goal without a reservation; all workers have one image version, a declared domain
      {"aws.toml", {"info registry-login-missing api", "error capacity-goal-missed ", "warning stack-unplaceable api"}},
      // the database is pinned to one node; restart: on-failure:5
      {"compose/shop.toml", {"warning replica-not-replaced api", "info application-lost-with-domain db"}},
      // two levels of spread, and no engine version
      {"onprem.toml", {"warning application-lost-with-domain render", "warning spread-nested-on-old-engine api"}},
      // another stack of the spec creates the network, with the right MTU
      {"appwrite/cluster.toml", {"warning network-mtu-too-large "}},
      // the only load balancer is in the hub
      {"hub.toml", {"warning application-lost-with-domain loadbalancer"}},
      // the database is pinned to one node
      {"edge/network.toml", {"info application-lost-with-domain accounts"}},
  };
  const std::string examples = cli::test::repository("examples");
  int silent = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(examples)) {
    const std::string name = std::filesystem::relative(entry.path(), examples).string();
    if (entry.path().extension() != ".toml") continue;
    if (name.find("decentralized") != std::string::npos || name == "balanced.toml") continue;  // have no stack
    if (name == "stacks/base.toml") continue;
    CAPTURE(name);
    const auto expected = chosen.find(name);
    if (expected == chosen.end()) ++silent;
    CHECK(rules_of_written(entry.path().string()) == (expected == chosen.end() ? Reported{} : expected->second));
  }
  CHECK(silent >= 5);
}

}  // namespace
}  // namespace planner::test::stack_rules_test
