// Rules on mounts, ports, health checks and objects of stack files, beyond their examples.
#include <doctest/doctest.h>

#include <algorithm>

#include "tests/support/outcome.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::service_part_rules_test {
namespace {

using Rules = std::vector<std::string>;

/// Rules that report a service with these lines.
Rules reported(const std::string& lines, const std::string& objects = "", const std::string& version = "3.8") {
  return rules_of(
      judge_file({"s.yml", "version: \"" + version + "\"\nservices:\n  s: {image: box:1, " + lines + "}\n" + objects}));
}

}  // namespace

TEST_CASE("mounts: a source if the type needs one, and only options of that type") {
  const auto mount = [](const std::string& keys) { return reported("volumes: [{target: /d, " + keys + "}]"); };
  const Rules wrong{"mount-contradicted"};
  for (const char* keys :
       {"type: bind", "type: bind, source: ''", "type: npipe", "type: cluster", "type: tmpfs, source: x",
        "type: bind, source: /srv, volume: {nocopy: true}", "type: bind, source: /srv, tmpfs: {size: 1}",
        "type: volume, bind: {propagation: shared}", "type: volume, tmpfs: {size: 1}", "type: tmpfs, bind: {}",
        "type: tmpfs, volume: {}", "type: npipe, source: a, volume: {}"})
    CHECK_MESSAGE(mount(keys) == wrong, keys);
  for (const char* keys :
       {"type: volume", "type: tmpfs, tmpfs: {size: 1}", "type: bind, source: '${DIR:-/srv}'",
        "type: bind, source: /srv, bind: {propagation: shared}", "type: volume, volume: {nocopy: true}",
        "type: npipe, source: a, bind: {}", "type: tmpfs, source: ''", "type: '${TYPE}', source: x"})
    CHECK_MESSAGE(mount(keys).empty(), keys);
  for (const char* lines : {"volumes: ['/srv:/d:nocopy']", "volumes: ['/srv:/d:ro,nocopy']"})
    CHECK_MESSAGE(reported(lines) == wrong, lines);
  const std::string pinned = ", deploy: {placement: {constraints: [node.labels.data == here]}}";
  CHECK(reported("volumes: ['vol:/d:rshared']" + pinned, "volumes: {vol: }\n") == wrong);
}

TEST_CASE("mounts: options of the short syntax are effective in lower case") {
  const Rules wrong{"mount-option-ignored"};
  for (const char* lines : {"volumes: ['/srv:/d:z']", "volumes: ['/srv:/d:ro,Z']", "volumes: ['/srv:/d:noexec']",
                            "volumes: ['/srv:/d:RO']"})
    CHECK_MESSAGE(reported(lines) == wrong, lines);
  const auto on_volume = [](const std::string& option) {
    const std::string stack =
        "services: {a: {image: 'a:1', volumes: ['data:/d:" + option + "']}}\nvolumes: {data: {}}\n";
    return only(judge_file({"stack.yml", stack}), "mount-option-ignored");
  };
  CHECK(on_volume("z").empty());
  CHECK(on_volume("ro,z").empty());
  REQUIRE(on_volume("Z").size() == 1);
  CHECK(on_volume("Z")[0].message.find("keeps the container out") == std::string::npos);
  CHECK(reported("volumes: ['C:\\a:/d:foo']") == Rules{"mount-option-ignored", "task-rejected"});
  for (const char* lines : {"volumes: ['/srv:/d:ro']", "volumes: ['/srv:/d:rw,rslave']", "volumes: ['/srv:/d:ro,,']",
                            "volumes: ['/srv:/d:${MODE}']", "volumes: ['/srv:/d']"})
    CHECK_MESSAGE(reported(lines).empty(), lines);
  const std::string pinned = ", deploy: {placement: {constraints: [node.labels.data == here]}}";
  CHECK(reported("volumes: ['vol:/d:nocopy']" + pinned, "volumes: {vol: }\n").empty());
  CHECK(reported("volumes: ['/srv:/d:ro:rshared']") == Rules{"stack-refused"});
}

TEST_CASE("mounts: a target is an absolute path below /") {
  const Rules wrong{"mount-target-unusable"};
  for (const char* lines :
       {"volumes: [/srv:d]", "volumes: [{type: tmpfs}]", "volumes: [{type: tmpfs, target: ''}]", "volumes: ['/srv:/']",
        "volumes: ['/srv:/./..']", "volumes: ['/srv:/proc']", "volumes: ['/srv:/proc/x']", "volumes: ['v:/d']",
        "volumes: ['d']", "volumes: ['v:/d'], deploy: {placement: {constraints: [node.role == worker]}}"})
    CHECK_MESSAGE(reported(lines) == wrong, lines);
  for (const char* lines :
       {"volumes: [/srv:/d, /d/.x, '/srv:/...']", "volumes: ['/srv:${TARGET}']", "volumes: ['/srv:/proc/meminfo']",
        "volumes: ['/proc:/proc']", "volumes: ['/proc:/host/proc']",
        "volumes: [{type: npipe, source: '\\\\.\\pipe\\a', target: '\\\\.\\pipe\\a'}]", "volumes: ['C:\\a:C:\\b']",
        "volumes: ['c:/d'], deploy: {placement: {constraints: [node.platform.os == windows]}}"})
    CHECK_MESSAGE(reported(lines).empty(), lines);
}

TEST_CASE("ports: an address, a protocol or a mode that deploy ignores") {
  const Rules misread{"port-misread"};
  for (const char* ports : {"'127.0.0.1:80:80'", "'127.0.0.1::80'", "'[::1]:80:80/udp'", "'10.0.0.1:80-81:80-81'",
                            "'${IP:-127.0.0.1}:80:80'", "{target: 80, published: 80, protocol: icmp}",
                            "{target: 80, published: 80, mode: bridge}"})
    CHECK_MESSAGE(reported("ports: [" + std::string(ports) + "]") == misread, ports);
  for (const char* ports :
       {"'0.0.0.0:80:80'", "'[::]:80:80'", "'80:80/sctp'", "'${IP}:80:80'", "'${IP:-0.0.0.0}:80:80'", "'${P:-80}:80'",
        "{target: 80, published: 80, protocol: UDP, mode: Host}",
        "{target: 80, published: 80, protocol: '${P}', mode: ''}"})
    CHECK_MESSAGE(reported("ports: [" + std::string(ports) + "]").empty(), ports);
  CHECK(reported("ports: ['::1:80:80']") == Rules{"stack-refused"});
}

TEST_CASE("ports: numbers that no process can use") {
  const Rules nowhere{"port-leads-nowhere"};
  for (const char* ports : {"{published: 80}", "{target: 0, published: 80}", "{target: 70000, published: 80}", "'80:0'",
                            "{target: 80, published: 70000}", "{target: 4294967376, published: 80}", "{}"})
    CHECK_MESSAGE(reported("ports: [" + std::string(ports) + "]") == nowhere, ports);
  for (const char* ports : {"{target: 80}", "{target: 80, published: 0}", "'0:80'", "{target: '${T}', published: 80}",
                            "{target: 65535, published: 65535}", "80"})
    CHECK_MESSAGE(reported("ports: [" + std::string(ports) + "]").empty(), ports);
  CHECK(reported("ports: [{target: -1, published: 80}]") == Rules{"stack-refused"});
}

TEST_CASE("more replicas than managers can store; those that the engine refuses are reported as refused") {
  const auto replicas = [](const std::string& number) { return reported("deploy: {replicas: " + number + "}"); };
  CHECK(replicas("10000000").empty());
  CHECK(replicas("10000001") == Rules{"replicas-beyond-memory"});
  CHECK(replicas("0x10000000000") == Rules{"replicas-beyond-memory"});
  CHECK(replicas("9000000000000000000") == Rules{"replicas-beyond-memory"});
  CHECK(replicas("9223372036854775808") == Rules{"stack-value-refused"});
  CHECK(replicas("'${N}'").empty());
  CHECK(replicas("'${N:-10000000000}'").size() == 1);
}

TEST_CASE("health checks given as a list begin with the method") {
  const Rules wrong{"healthcheck-not-run"};
  for (const char* test : {"[ls]", "[cmd, ls]", "[shell, ls]", "[CMD]", "['']"})
    CHECK_MESSAGE(reported("healthcheck: {test: " + std::string(test) + "}") == wrong, test);
  for (const char* test :
       {"ls", "CMD", "[CMD, ls]", "[CMD-SHELL, ls]", "[NONE]", "[NONE, ls]", "[]", "['${KIND}', ls]"})
    CHECK_MESSAGE(reported("healthcheck: {test: " + std::string(test) + "}").empty(), test);
}

TEST_CASE("secrets and configs have a file or a driver, or are external") {
  const Rules empty{"object-without-content"};
  for (const char* object : {"{}", "{name: x}", "{external: false}", "{labels: {a: b}}"}) {
    CHECK_MESSAGE(reported("", "secrets: {k: " + std::string(object) + "}\n") == empty, object);
    CHECK_MESSAGE(reported("", "configs: {k: " + std::string(object) + "}\n") == empty, object);
  }
  CHECK(reported("", "secrets: {k: {file: ''}}\n") == empty);
  CHECK(reported("", "configs: {k: {content: a}}\n") == Rules{"stack-key-refused"});
  CHECK(reported("", "secrets: {k: {environment: A}}\n") == Rules{"stack-key-refused"});
  for (const char* object : {"{external: true}", "{external: '${E}'}", "{driver: x}"})
    CHECK_MESSAGE(reported("", "secrets: {k: " + std::string(object) + "}\n").empty(), object);
  CHECK(reported("credential_spec: {config: c}") == Rules{"credential-spec-on-linux", "object-undefined"});
}

TEST_CASE("env files: lines that deploy refuses, keeps literally, and files that do not exist") {
  const auto of = [](std::string_view content, std::string_view named = "a.env", std::string_view name = "dir/a.env") {
    const std::string text = "services: {s: {image: box:1, env_file: [" + std::string(named) + "]}}\n";
    const text::SourceFile files[] = {{name, content}};
    return rules_of(judge_file({"dir/s.yml", "version: \"3.8\"\n" + text}, files));
  };
  const std::string long_line = "A=" + std::string(65'534, 'x'), invalid = "# \xff\nA=1\n";
  for (const std::string_view content : {std::string_view("A = 1"), std::string_view("=1"), std::string_view("A: 1"),
                                         std::string_view(long_line), std::string_view(invalid)})
    CHECK_MESSAGE(of(content) == Rules{"env-file-refused"}, content.substr(0, 9));
  for (const char* content : {"A='1'", "A=$B", "A=1 # one", "A= 1"})
    CHECK_MESSAGE(of(content) == Rules{"env-file-literal"}, content);
  for (const char* content : {"A=1\r\nB\n\n# c\n", "",
                              "\xEF\xBB\xBF"
                              "A=1",
                              "A=a b=c"})
    CHECK_MESSAGE(of(content).empty(), content);
  CHECK(of("A=" + std::string(65'533, 'x')).empty());
  const auto message = [](std::string_view content) {
    const text::SourceFile files[] = {{"a.env", content}};
    return judge_file({"s.yml", "version: \"3.8\"\nservices: {s: {image: box:1, env_file: a.env}}\n"}, files)
        .at(0)
        .message;
  };
  CHECK(message("A='1'\nB='1'\nC='1'\n").find("reads A, B and C from a.env") != std::string::npos);
  CHECK(message("A='1'\nB='1'\nC='1'\nD='1'\nE='1'\n").find("reads A, B, C and 2 more from a.env") !=
        std::string::npos);
  CHECK(of("A=1", "b.env") == Rules{"file-not-there"});
  CHECK(of("A='1'", "../dir/a.env") == Rules{"env-file-literal"});
  CHECK(of("A='1'", "/a.env", "/a.env") == Rules{"env-file-literal"});
  for (const char* named : {"'${F}'", "~/a.env", "''"}) CHECK_MESSAGE(of("A='1'", named).empty(), named);
}

TEST_CASE("permissions of secrets and configs: decimal, where the digits are those of usual octal ones") {
  const auto message = [](const std::string& mode, const std::string& kind = "secrets") {
    const std::vector<text::Finding> findings =
        only(judge_file({"s.yml", "version: \"3.8\"\nservices:\n  s: {image: box:1, " + kind +
                                      ": [{source: k, mode: " + mode + "}]}\n" + kind + ": {k: {external: true}}\n"}),
             "file-mode-decimal");
    return findings.empty() ? "" : findings[0].message;
  };
  CHECK(message("400").find("0620 and not 0400") != std::string::npos);
  CHECK(message("444", "configs").find("the config k gets the permissions 0674 and not 0444") != std::string::npos);
  CHECK(message("500").ends_with(": its group and others can read it"));
  CHECK(
      message("600").ends_with("0130 and not 0600, because 600 without a leading 0 is decimal: its owner (unless "
                               "root) cannot read it"));
  CHECK(message("644").ends_with(": its owner (unless root) and its group cannot read it"));
  CHECK(message("660").ends_with(" cannot read it, and others can"));
  // 256 = 0400, 288 = 0440, 292 = 0444, 420 = 0644, 511 = 0777
  for (const char* mode : {"0440", "0o440", "256", "288", "292", "420", "511", "0", "'440'", "'${MODE}'", "0x1b8"})
    CHECK_MESSAGE(message(mode).empty(), mode);
  // Swarm ignores that of a tmpfs.
  CHECK(reported("volumes: [{type: tmpfs, target: /run, tmpfs: {mode: 1777}}]") == Rules{"stack-key-ignored"});
}

TEST_CASE("files of secrets and configs: from 1 byte to the limit of each, if readable") {
  const auto of_size = [](std::string_view object, std::size_t bytes, std::string_view name = "folder/k.txt") {
    const std::string text = "version: \"3.8\"\nservices: {s: {image: box:1}}\n" + std::string(object) + "\n";
    const std::string content(bytes, 'x');
    const text::SourceFile files[] = {{name, content}};
    return only(judge_file({"folder/s.yml", text}, files), "content-refused").size();
  };
  CHECK(of_size("secrets: {k: {file: k.txt}}", 511'999) == 0);
  CHECK(of_size("secrets: {k: {file: ./k.txt}}", 512'000) == 1);
  CHECK(of_size("configs: {k: {file: k.txt}}", 1'023'999) == 0);
  CHECK(of_size("configs: {k: {file: ../folder/k.txt}}", 1'024'000) == 1);
  CHECK(of_size("secrets: {k: {file: k.txt}}", 0) == 1);
  CHECK(of_size("secrets: {k: {file: /etc/k.txt}}", 0, "/etc/k.txt") == 1);
  CHECK(of_size("secrets: {k: {file: other.txt}}", 0) == 0);
  CHECK(of_size("secrets: {k: {file: '${F}'}}", 0, "folder/${F}") == 0);
  CHECK(of_size("secrets: {k: {file: k.txt, external: true}}", 0) == 0);
}

TEST_CASE("sizes are those of regular files next to the stack file, wherever the program runs") {
  const cli::test::TemporaryFolder folder;
  folder.write("empty.txt", "");
  const std::string head = "version: \"3.8\"\nservices: {s: {image: box:1}}\n";
  const std::string stack = folder.write("s.yml", head + "secrets: {k: {name: k-1, file: empty.txt}}\n");
  const cli::test::Outcome reported = cli::test::run({"lint", stack});
  CHECK(reported.code == 1);
  CHECK(reported.out.find("empty.txt has 0 bytes, but Swarm accepts 1 to 511999") != std::string::npos);
  const std::string others = folder.write(
      "t.yml",
      head + "secrets: {k: {name: k-1, file: /dev/zero}, l: {name: l-1, file: .}, m: {name: m-1, file: no.txt}}\n");
  CHECK(cli::test::run({"lint", others}).code == 0);
}

TEST_CASE("the old syntax for an external name, in versions that have the new one") {
  const Rules old{"external-name-deprecated"};
  for (const char* section : {"networks", "volumes", "secrets", "configs"})
    CHECK_MESSAGE(reported("", std::string(section) + ": {x: {external: {name: old}}}\n") == old, section);
  CHECK(reported("", "networks: {x: {external: {name: old}}}\n", "3.4").empty());
  CHECK(reported("", "volumes: {x: {external: {name: old}}}\n", "3.4") == old);
  CHECK(reported("", "networks: {x: {external: {}}}\n").empty());
  CHECK(reported("", "networks: {x: {external: {name: old}, name: new}}\n") == Rules{"stack-refused"});
}

TEST_CASE("a credential spec needs Windows") {
  const Rules linux{"credential-spec-on-linux"};
  CHECK(reported("credential_spec: {file: a.json}") == linux);
  CHECK(reported("credential_spec: {file: a.json}, deploy: {placement: {constraints: [node.role == worker]}}") ==
        linux);
  CHECK(reported("credential_spec: {file: a.json}, deploy: {placement: {constraints: [node.labels.x == y]}}").empty());
  CHECK(reported("credential_spec: {}").empty());
}

TEST_CASE("services on workers that query the Swarm through the socket") {
  const std::string socket = "volumes: ['/var/run/docker.sock:/var/run/docker.sock'], ";
  const auto with = [&](const std::string& lines, const std::string& deploy) {
    return reported(socket + lines + ", deploy: {" + deploy + "}");
  };
  const std::string workers = "placement: {constraints: [node.role == worker]}";
  const Rules asks{"swarm-asked-on-worker"};
  for (const char* lines :
       {"command: [--providers.swarm=true]", "command: traefik --providers.docker.swarmMode --log.level=INFO",
        "command: [--docker.swarmmode]", "environment: [TRAEFIK_PROVIDERS_SWARM=true]",
        "environment: {TRAEFIK_PROVIDERS_DOCKER_SWARMMODE: 'true'}",
        "command: ['--providers.swarm.endpoint=unix:///var/run/docker.sock']"})
    CHECK_MESSAGE(with(lines, workers) == asks, lines);
  CHECK(with("command: [--providers.swarm]", "placement: {constraints: [node.role != manager]}") == asks);
  CHECK(with("command: [--providers.swarm]", "mode: global") == asks);
  CHECK(with("command: [--providers.swarm]", "") == Rules{"docker-socket-unpinned"});
  for (const char* lines : {"command: [--providers.docker]", "command: [--providers.swarm=false]",
                            "command: ['--providers.swarm.endpoint=tcp://proxy:2375']"})
    CHECK_MESSAGE(with(lines, workers).empty(), lines);
  CHECK(with("command: [--providers.swarm]", "placement: {constraints: [node.role == manager]}").empty());
  CHECK(with("command: [--providers.swarm]", "mode: global, placement: {constraints: [node.labels.x == y]}").empty());
  CHECK(reported("command: [--providers.swarm], deploy: {" + workers + "}").empty());
  const auto with_image = [&](const std::string& image) {
    return rules_of(judge_file({"s.yml", "version: \"3.8\"\nservices: {s: {image: '" + image + "', " + socket +
                                             "deploy: {" + workers + "}}}\n"}));
  };
  for (const char* image : {"crazymax/swarm-cronjob:1", "ghcr.io/crazymax/swarm-cronjob:1"})
    CHECK_MESSAGE(with_image(image) == asks, image);
  CHECK(with_image("notcrazymax/swarm-cronjob:1").empty());
}

}  // namespace planner::test::service_part_rules_test
