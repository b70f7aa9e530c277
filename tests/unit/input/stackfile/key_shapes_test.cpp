// How `docker stack deploy` treats keys and values. tests/comparisons/docker_client/lint_against_client.py compares with the client.
#include "planner/input/stackfile/key_shapes.hpp"

#include <doctest/doctest.h>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/value_forms.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::key_shapes_test {
namespace {

using Rules = std::vector<std::string>;

/// The rules of all errors on a service with these lines.
Rules errors(const std::string& lines, const std::string& version = "3.13") {
  Rules rules;
  const std::string text = "version: \"" + version + "\"\nservices: { s: { image: box:1, " + lines + " } }\n" +
                           "volumes: { vol: }\nsecrets: { k: { external: true } }\n";
  for (const text::Finding& finding : judge_file({"s.yml", text}))
    if (finding.severity == text::Severity::error && finding.rule != "port-misread")  // Docker accepts those ports.
      rules.push_back(finding.rule);
  return rules;
}

TEST_CASE("the default of a number or boolean is judged as the client converts it") {
  const auto messages = [](const std::string& lines) {
    std::string all;
    const std::string text = "services: { s: { image: box:1, " + lines + " } }\n";
    for (const text::Finding& finding : only(judge_file({"s.yml", text}), "default-unusable")) all += finding.message;
    return all;
  };
  CHECK(messages("ports: [{target: '${N:-1.5}'}]") ==
        "unless its variable is set, services.s.ports.0.target has to be a whole number, not \"1.5\": docker stack "
        "deploy refuses the file");
  for (const char* lines : {"tty: '${T:-5}'", "healthcheck: {retries: '${N:-1.5}'}", "deploy: {replicas: '${N:-0x10}'}",
                            "deploy: {replicas: '${N:--1}'}"})
    CHECK_MESSAGE(messages(lines).ends_with("refuses the file"), lines);
  for (const char* lines : {"tty: '${T:-yes}'", "deploy: {replicas: '${N:-+3}'}", "deploy: {replicas: '${N}'}",
                            "deploy: {update_config: {max_failure_ratio: '${R:-.5}'}}", "user: '${U:-5}'"})
    CHECK_MESSAGE(messages(lines) == "", lines);
}

TEST_CASE("oom_score_adj is reported as ignored") {
  const std::string text = "services: { s: { image: box:1, oom_score_adj: 5 } }\n";
  CHECK(only(judge_file({"s.yml", text}), "stack-key-ignored").size() == 1);
}

TEST_CASE("keys: unknown, refused, too new; each is reported once, without the keys below it") {
  CHECK(errors("enviroment: {a: {b: c}}") == Rules{"stack-key-unknown"});
  CHECK(errors("deploy: {x-any: {a: b}}") == Rules{"stack-key-unknown"});
  CHECK(errors("x-any: {a: b}").empty());
  CHECK(errors("develop: {watch: [a]}") == Rules{"stack-key-refused"});
  CHECK(errors("cpuset: '0'") == Rules{"stack-key-refused"});
  CHECK(errors("init: true", "3.6") == Rules{"stack-key-too-new"});
  CHECK(errors("init: true", "3.7").empty());
  CHECK(errors("init: true", "3").empty());
  CHECK(errors("", "2.4") == Rules{"stack-refused"});
  CHECK(errors("", "3.14") == Rules{"stack-refused"});
}

TEST_CASE("values: types as in Docker's parser, syntax, lists without duplicates") {
  for (const char* lines : {"ports: [{target: 80, published: '80'}]",
                            "user: 1000",
                            "hostname: 1.0",
                            "hostname: 2024-01-01",
                            "init: 'true'",
                            "init: yes",
                            "command: [sleep, 5]",
                            "command: \"a 'b\"",
                            "environment: {A: true}",
                            "cap_add: [KILL, KILL]",
                            "stop_grace_period: 1d",
                            "stop_grace_period: '90'",
                            "deploy: {replicas: 2.5}",
                            "deploy: {replicas: -1}",
                            "deploy: {update_config: {order: first}}",
                            "ports: [70000]",
                            "ports: [http]",
                            "ports: [80.5]",
                            "ports: ['::1:80:80']",
                            "ports: [{target: -1, published: 80}]",
                            "ports: [{target: 80, published: -1}]",
                            "ulimits: {nofile: {soft: 1}}",
                            "ulimits: {nofile: 1e3}",
                            "ulimits: {nofile: {soft: 2.0, hard: 3}}",
                            "volumes: [{target: /a}]",
                            "volumes: [':/a']",
                            "volumes: [{type: tmpfs, target: /a, tmpfs: {size: 1m}}]",
                            "depends_on: {t: {condition: service_started}}",
                            "env_file: [{path: a}]",
                            "init: '${B}'",
                            "deploy: {resources: {limits: {cpus: 0.5}}}",
                            "deploy: {resources: {limits: {memory: much}}}"})
    CHECK_MESSAGE((errors(lines) == Rules{"stack-refused"} || errors(lines) == Rules{"stack-key-refused"}), lines);
  for (const char* lines : {"deploy: {replicas: 2.0}",
                            "deploy: {replicas: 0x10}",
                            "deploy: {replicas: '${R}'}",
                            "environment: {A: 2024-01-01}",
                            "extra_hosts: [2024-01-01]",
                            "stop_grace_period: 1.5h",
                            "ports: ['1.2.3.4::80', 22:22, 81]",
                            "command: [a, a]",
                            "volumes: [vol:/b, vol:/c]",
                            "deploy: ",
                            "pid: ",
                            "healthcheck: {retries: 1.5}",
                            "secrets: [{source: k, mode: 0400}]",
                            "tty: '${B}'",
                            "stop_grace_period: '-5s'",
                            "deploy: {rollback_config: {delay: '-5s', monitor: '-5s'}}",
                            "deploy: {update_config: {delay: 0s}}",
                            "healthcheck: {disable: true, interval: 5s, test: []}",
                            "healthcheck: {disable: false, test: ls}",
                            "credential_spec: {}",
                            "ports: ['[::1]:80:80']",
                            "ports: ['0.0.0.0:80:80']",
                            "volumes: [{type: bind, source: /a, target: /a, bind: {propagation: RSLAVE}}]",
                            "volumes: [{type: bind, source: /a, target: /a, bind: {propagation: ''}}]"})
    CHECK_MESSAGE(errors(lines).empty(), lines);
}

TEST_CASE("values that only the engine refuses have their own rule") {
  for (const char* lines : {"restart: sometimes",
                            "deploy: {mode: everywhere}",
                            "deploy: {restart_policy: {condition: always}}",
                            "deploy: {endpoint_mode: lb}",
                            "deploy: {update_config: {failure_action: stop}}",
                            "deploy: {update_config: {max_failure_ratio: 1.5}}",
                            "deploy: {resources: {limits: {memory: 2M}}}",
                            "deploy: {resources: {limits: {cpus: '0.0001'}}}",
                            "deploy: {resources: {limits: {cpus: half}}}",
                            "healthcheck: {interval: 1us}",
                            "volumes: [{type: image, source: a, target: /a}]",
                            "deploy: {replicas: 99999999999999999999}",
                            "deploy: {update_config: {delay: '-5s'}}",
                            "deploy: {update_config: {monitor: '-1ms'}}",
                            "deploy: {restart_policy: {delay: '-5s'}}",
                            "deploy: {restart_policy: {window: '-5s'}}",
                            "healthcheck: {test: ls, start_period: '-5s'}",
                            "healthcheck: {test: ls, start_interval: 1us}",
                            "healthcheck: {disable: true, test: ls}",
                            "healthcheck: {disable: true, test: [NONE]}",
                            "healthcheck: {disable: true, test: ''}",
                            "secrets: [{target: x}]",
                            "credential_spec: {file: a, registry: b}",
                            "volumes: [{type: bind, source: /a, target: /a, bind: {propagation: foo}}]"})
    CHECK_MESSAGE(errors(lines) == Rules{"stack-value-refused"}, lines);
}

TEST_CASE("an anchor used by many services is reported once") {
  const std::string text =
      "version: \"3.8\"\nx-s: &s {image: box:1, cpus: 2}\nservices: {a: *s, b: *s, c: {<<: *s, init: true}}\n";
  CHECK(rules_of(judge_file({"s.yml", text})) == Rules{"stack-key-refused"});
}

TEST_CASE("variables: found, escaped, malformed") {
  CHECK(docker::variables_of("a $B ${C} ${D:-e} ${F?g} $$H").found.size() == 4);
  CHECK_FALSE(docker::variables_of("a $B $$1").malformed);
  CHECK_FALSE(docker::variables_of("a $B-5$").malformed);  // the rest is a default: so deploy reads it
  CHECK(docker::variables_of("a $B-5$ } $").malformed);
  CHECK(docker::variables_of("a $B:5$").malformed);
  for (const char* text : {"5$", "$1", "${A:+b}", "${}", "${A", "a $ b"})
    CHECK_MESSAGE(docker::variables_of(text).malformed, text);
}

TEST_CASE("short syntax of ports and volumes") {
  const auto port = docker::parse_port("127.0.0.1:8080-8082:80-82/UDP");
  REQUIRE(port);
  REQUIRE(port->published);
  CHECK(port->published->first == 8080);
  CHECK(port->published->last == 8082);
  CHECK(port->target.first == 80);
  CHECK(port->target.last == 82);
  CHECK(port->address == "127.0.0.1");
  CHECK(port->protocol == "udp");
  CHECK(docker::parse_port("[::1]:80:80")->address == "::1");
  CHECK(docker::parse_port(":80:80").value().address.empty());
  CHECK(docker::parse_port("::1:80:80")->address == "::1");
  const auto variables = docker::parse_port("${IP:-127.0.0.1}:${PORT:-80}:${TARGET}/${PROTOCOL:-tcp/udp}");
  REQUIRE(variables);
  CHECK(variables->address == "${IP:-127.0.0.1}");
  CHECK(variables->published->variable == "${PORT:-80}");
  CHECK(variables->target.variable == "${TARGET}");
  CHECK(variables->protocol == "${PROTOCOL:-tcp/udp}");
  for (const char* text : {"", " 80", "80:", "80-81:80-82", "81-80:80", "65536", "80/icmp", "a:80:80", "1.2.3.4:80"})
    CHECK_MESSAGE(!docker::parse_port(text), text);
  CHECK(docker::parse_volume("data:/var/lib/data:ro")->type == "volume");
  CHECK(docker::parse_volume("./data:/data")->type == "bind");
  CHECK(docker::parse_volume("C:\\data:/data")->source == "C:\\data");
  CHECK(docker::parse_volume("/data")->source.empty());
  CHECK_FALSE(docker::parse_volume(""));
  CHECK(docker::parse_volume("a::/b")->source == "a:");  // a drive letter, for Docker
  CHECK_FALSE(docker::parse_volume("ab::/b"));
}

TEST_CASE("durations are parsed as in Go") {
  CHECK(docker::parse_docker_duration("1m30s") == 90);
  CHECK(docker::parse_docker_duration("-1.5h") == -5400);
  CHECK(docker::parse_docker_duration(".5s") == 0.5);
  for (const char* text : {"", "5", "1d", "s", "5 s", ".", "5sx", "--5s"})
    CHECK_MESSAGE(!docker::parse_docker_duration(text), text);
}

}  // namespace
}  // namespace planner::test::key_shapes_test
