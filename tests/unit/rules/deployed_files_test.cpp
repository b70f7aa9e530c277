// Mistakes of stack files that were deployed somewhere: each passes `docker stack config`. What engines make of them is
// in tests/engines/swarm/deploy_rows/tasks.yaml.
#include <doctest/doctest.h>

#include <algorithm>

#include "planner/commands/lint/lint.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::deployed_files_test {
namespace {

using Rules = std::vector<std::string>;

std::string file(const std::string& services, const std::string& objects = "") {
  return "version: \"3.8\"\nservices:\n" + services + objects;
}

std::vector<text::Finding> judged(const std::string& text) { return judge_file({"s.yml", text}); }

Rules reported(const std::string& keys, const std::string& objects = "") {
  return rules_of(judged(file("  s:\n    image: box:1\n" + keys, objects)));
}

std::string help_of(const std::string& keys) {
  const std::vector<text::Finding> findings = judged(file("  s:\n    image: box:1\n" + keys));
  return findings.empty() ? "" : findings.front().help;
}

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

const Rules rejected{"task-rejected"};

}  // namespace

TEST_CASE("values for which every node rejects the tasks") {
  for (const char* keys :
       {"    cap_add: [NET_ADMINN]\n",
        "    cap_drop: [FOO]\n",
        "    working_dir: app\n",
        "    stop_signal: SIGFOO\n",
        "    sysctls: [vm.max_map_count=262144]\n",
        "    sysctls: {kernel.hostname: a}\n",
        "    dns: resolver\n",
        "    extra_hosts: ['db:database']\n",
        "    environment: ['=a']\n",
        "    isolation: process\n",
        "    ulimits: {nofile: {soft: 20, hard: 10}}\n",
        "    ulimits: {nofiles: 10}\n",
        "    sysctls: {net.core.rmem_max: 1048576}\n",
        "    sysctls: [net.ipv4.tcp_tw_recycle=1]\n",
        "    user: '4294967294'\n",
        "    user: '1000:-1'\n",
        "    user: 'app:1000:1000'\n",
        "    hostname: a2345678901234567890123456789012345678901234567890123456789012345\n",
        "    volumes: ['F:/data:/data']\n",
        "    volumes: [{type: bind, source: 'C:\\data', target: /data}]\n",
        "    deploy: {resources: {limits: {cpus: '0.005'}}}\n",
        "    deploy: {resources: {limits: {memory: 5M}}}\n",
        "    logging: {driver: json-file, options: {max-sizes: 10m}}\n",
        "    logging: {options: {max-sizes: 10m}}\n",
        "    logging: {driver: journald, options: {max-size: 10m}}\n",
        "    logging: {driver: local, options: {max-size: 10x}}\n",
        "    logging: {driver: json-file, options: {max-file: '0'}}\n",
        "    logging: {driver: gelf, options: {gelf-address: 'udp://192.0.2.1:1', mode: fast}}\n",
        "    logging: {driver: gelf, options: {gelf-address: 'logs:12201'}}\n",
        "    logging: {driver: gelf}\n",
        "    logging: {driver: syslog, options: {syslog-address: 'logs:514'}}\n",
        "    logging: {driver: fluentd, options: {fluentd-adress: 'logs:24224'}}\n",
        "    logging: {driver: gcplogs, options: {tag: a}}\n",
        "    logging: {driver: awslogs, options: {awslogs-region: eu-west-1}}\n",
        "    logging: {driver: json-file, options: {max-buffer-size: 4m}}\n",
        "    logging: {driver: json-file, options: {max-size: 10m, compress: 'true'}}\n",
        "    logging: {driver: json-file, options: {max-size: 10m, max-file: '1', compress: 'true'}}\n",
        "    logging: {driver: local, options: {max-file: '1'}}\n"}) {
    CAPTURE(keys);
    CHECK(reported(keys) == rejected);
  }
  for (const char* keys :
       {"    cap_add: [net_admin, CAP_SYS_TIME, ALL]\n",
        "    working_dir: /app\n",
        "    working_dir: '${DIR}'\n",
        "    stop_signal: usr1\n",
        "    stop_signal: '15'\n",
        "    stop_signal: SIGRTMIN+3\n",
        "    sysctls: {net.core.somaxconn: 1024, kernel.shmmax: 1}\n",
        "    dns: [192.0.2.53, 'fd00::53']\n",
        "    extra_hosts: ['a:192.0.2.1', 'c:fd00::1']\n",
        "    ulimits: {memlock: {soft: 10, hard: -1}, nproc: 5}\n",
        "    sysctls: {net.ipv4.ip_unprivileged_port_start: 0, net.ipv4.tcp_rmem: '1 2 3'}\n",
        "    user: '2147483647:0'\n",
        "    user: node\n",
        "    user: '${UID}:${GID}'\n",
        "    hostname: 'a-{{.Node.Hostname}}-{{.Task.Slot}}-0000000000-1111111111-2222222222'\n",
        "    deploy: {resources: {limits: {cpus: '0.01'}}}\n",
        "    deploy: {resources: {limits: {memory: 6M}}}\n",
        "    deploy: {resources: {reservations: {memory: 5M}}}\n",
        "    logging: {driver: json-file, options: {max-size: 10m, max-file: 3, mode: non-blocking}}\n",
        "    logging: {driver: my/plugin:1, options: {anything: 1}}\n",
        "    logging: {options: {tag: a}}\n",
        "    logging: {driver: fluentd, options: {fluentd-address: 'logs:24224'}}\n",
        "    logging: {driver: syslog, options: {syslog-address: 'tcp+tls://logs:6514'}}\n",
        "    logging: {driver: local, options: {max-file: '1', compress: 'false'}}\n",
        "    logging: {driver: json-file, options: {max-size: 10m, max-file: '2', compress: 'true'}}\n",
        "    isolation: process\n    deploy: {placement: {constraints: [node.platform.os == windows]}}\n"}) {
    CAPTURE(keys);
    CHECK(reported(keys).empty());
  }
  CHECK(reported("    extra_hosts: ['b:host-gateway']\n") == Rules{"own-node-used"});
}

TEST_CASE("owners of secrets, and kernel settings of the node's network") {
  const std::string config = "configs: {c: {external: true}}\n", host = "networks: {h: {external: true, name: host}}\n";
  CHECK(reported("    configs: [{source: c, target: /x, uid: www}]\n", config) == rejected);
  CHECK(reported("    configs: [{source: c, target: /x, uid: '33', gid: '${GID}'}]\n", config).empty());
  const std::string sysctl = "    sysctls: {net.core.somaxconn: 1024}\n";
  CHECK(reported(sysctl + "    networks: [h]\n", host) == rejected);
  CHECK(reported(sysctl + "    networks: [h]\n", "networks: {h: }\n").empty());
}

TEST_CASE("options of local volumes") {
  const auto volume = [](const std::string& options) {
    return reported("", "volumes: {v: {driver_opts: {" + options + "}}}\n");
  };
  for (const char* options : {"type: nfs, o: 'addr=192.0.2.1', devise: ':/x'", "type: nfs, o: 'addr=192.0.2.1'",
                              "o: bind, device: /srv/x", "o: size=1g"})
    CHECK_MESSAGE(volume(options) == rejected, options);
  CHECK(volume("type: nfs, o: 'addr=192.0.2.1', device: ':/x'").empty());
  CHECK(volume("size: 10G").empty());
  CHECK(reported("", "volumes: {v: {driver: rclone, driver_opts: {remote: a}}}\n").empty());
}

TEST_CASE("templates are checked where Swarm expands them") {
  const Rules refused{"stack-value-refused"};
  CHECK(reported("    hostname: '{{.Node.Hostnam}}'\n") == refused);
  CHECK(reported("    environment: {A: '{{.Task.Slott}}'}\n") == refused);
  CHECK(reported("    environment: ['A={{index .Node.Labels \"zone\"}}']\n") == refused);
  CHECK(reported("    environment: {A: '{{upper .Node.Hostname}}'}\n") == refused);
  CHECK(reported("    environment: {A: '{{.Node.Hostname'}\n") == refused);
  CHECK(reported("    environment: {A: '{{}}'}\n") == refused);
  CHECK(reported("    environment: {A: '{{.Service.Labels.a}}'}\n") == refused);
  CHECK(reported("    environment: {A: '{{index .Service.Labels \"a.b\"}} {{.Node.Platform.OS}}'}\n").empty());
  CHECK(
      reported("    environment: {A: '{{if eq .Task.Slot \"1\"}}a{{else}}{{printf \"%s {{x\" .Task.ID}}{{end}} }}'}\n")
          .empty());
  CHECK(reported("    labels: {a: '{{.Task.Slott}}'}\n").empty());
}

TEST_CASE("a dollar sign is in no name of a config, a variable may give one") {
  const auto refusals = [](const std::string& name) {
    return std::ranges::count(reported("    configs: [c]\n", "configs: {c: {file: ./c, name: '" + name + "'}}\n"),
                              "name-refused");
  };
  CHECK(refusals("a$$b") == 1);
  CHECK(refusals("a${B}") == 0);
}

TEST_CASE("names of networks and volumes") {
  const Rules refused{"name-refused"};
  const auto network = [](const std::string& entry) {
    return reported("    networks: [n.n]\n", "networks: {n.n: " + entry + "}\n");
  };
  CHECK(network("") == refused);
  CHECK(network("{name: 'a b'}") == refused);
  CHECK(network("{name: fine}").empty());
  CHECK(network("{name: '${NET}'}").empty());
  CHECK(network("{external: true, name: a.b}").empty());
  const auto volume = [](const std::string& entry) {
    return reported("    volumes: ['vol:/d']\n    deploy: {placement: {constraints: [node.labels.d == a]}}\n",
                    "volumes: {vol: " + entry + "}\n");
  };
  CHECK(volume("{name: 'a b'}") == refused);
  CHECK(volume("{name: a.b-c_d}").empty());
}

TEST_CASE("files that are linted together are one deployment") {
  const std::string base = file("  web:\n    image: box:1\n    networks: [back]\n", "networks: {back: }\n");
  const std::string more = file("  web: {deploy: {replicas: 3}}\n  worker: {image: 'box:1', networks: [back]}\n");
  CHECK(lint::lint({{"a.yml", base}, {"b.yml", more}}, {"a.yml", "b.yml"}, {}).findings.empty());
  CHECK(rules_of(judged(more)) == Rules{"image-missing", "object-undefined"});
}

TEST_CASE("stack files with one published port, in one call") {
  const auto clashes = [](const std::string& a, const std::string& b) {
    return only(lint::lint({{"a.yml", file(a)}, {"b.yml", file(b)}}, {"a.yml", "b.yml"}, {}).findings, "port-clash")
        .size();
  };
  const std::string web = "  web: {image: 'box:1', ports: ['80:80']}\n";
  CHECK(clashes(web, web) == 1);
  CHECK(clashes(web, "  api: {image: 'box:1', ports: ['70-90:70-90']}\n") == 1);
  CHECK(clashes(web, "  web: {ports: ['80:80']}\n") == 0);  // one service in two files
  CHECK(clashes(web, "  api: {image: 'box:1', ports: ['81:80']}\n") == 0);
}

TEST_CASE("files of one deployment are merged") {
  const auto merged = [](const std::string& a, const std::string& b) {
    return lint::lint({{"dir/a.yml", a}, {"dir/b.yml", b}}, {}, {}, {"dir/a.yml", "dir/b.yml"}).findings;
  };
  const std::string base =
      file("  web:\n    image: box:1\n    environment: [A=1]\n    networks: [back]\n", "networks: {back: }\n");
  CHECK(merged(base, file("  web: {deploy: {replicas: 3}}\n  worker: {image: 'box:1', networks: [back]}\n")).empty());
  const std::string privileged = "  web:\n    environment: {B: 2}\n    privileged: true";
  const std::vector<text::Finding> findings = merged(base, file(privileged + "\n"));
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].rule == "stack-key-ignored");
  CHECK(findings[0].file == "dir/b.yml");
  CHECK(findings[0].where.line == 5);
  CHECK(merged(base, file(privileged + "  # swarmplan: allow stack-key-ignored because it may\n")).empty());
  const std::string elsewhere = "# swarmplan: allow stack-key-ignored because it may\n";
  CHECK(rules_of(
            merged("version: \"3.8\"\nservices:\n  web:\n    image: box:1\n" + elsewhere, file(privileged + "\n"))) ==
        std::vector<std::string>{"allow-unused", "stack-key-ignored"});  // on the same line of another file
}

TEST_CASE("hints that most compose files would get are given once a file") {
  const std::string service = "{image: 'box:1', depends_on: [b]}\n";
  const std::vector<text::Finding> order = judged(file("  a: " + service + "  b: {image: 'box:1'}\n  c: " + service));
  REQUIRE(order.size() == 1);
  CHECK(order[0].severity == text::Severity::info);
  CHECK(says(order[0].message, "depends_on of a and c"));
  const std::vector<text::Finding> names =
      only(judged(file("  a: {image: 'box:1'}\n", "secrets: {k: {file: k}, l: {file: l}}\nconfigs: {m: {file: m}}\n")),
           "secret-name-fixed");
  REQUIRE(names.size() == 1);
  CHECK(says(names[0].message, "k, l and m have a fixed name"));
}

TEST_CASE("numbers that reach the container as another text") {
  const auto severity = [](const std::string& value) -> std::string {
    const std::vector<text::Finding> findings =
        judged(file("  s: {image: 'box:1', environment: {A: " + value + "}}\n"));
    if (findings.empty()) return "";
    CHECK(findings[0].rule == "word-read-two-ways");
    return std::string(findings[0].severity == text::Severity::info ? "info " : "warning ") +
           findings[0].message.substr(findings[0].message.rfind(" as ") + 4);
  };
  CHECK(severity("022") == "warning 18");
  CHECK(severity("0x10") == "warning 16");
  CHECK(severity("1e3") == "warning 1000");
  CHECK(severity("1_000") == "warning 1000");
  CHECK(severity("1e6") == "warning 1e+06");
  CHECK(severity("12345678.5") == "warning 1.23456785e+07");
  CHECK(severity("2024-01-02") == "warning 2024-01-02 00:00:00 +0000 UTC");
  CHECK(severity("3.10") == "info 3.1");
  for (const char* value : {"'022'", "22", "0.5", "10.0.0.1", "22:22", "1.5", "0"}) CHECK(severity(value) == "");
}

TEST_CASE("databases for one writer") {
  const Rules twice{"database-run-twice"};
  const std::string volumes = "volumes: {data: }\n";
  const auto database = [&](const std::string& image, const std::string& deploy, const std::string& more = "") {
    const std::string folder = image.starts_with("mysql")   ? "/var/lib/mysql"
                               : image.starts_with("mongo") ? "/data/db"
                                                            : "/var/lib/postgresql/data";
    const std::string volume = "    volumes: ['data:" + folder + "']\n";
    const std::string password = "    environment: [POSTGRES_PASSWORD=x, MYSQL_ROOT_PASSWORD=x]\n";
    const std::string placed = "placement: {constraints: [node.labels.d == a]}";
    return rules_of(judged(
        file("  s:\n    image: " + image + "\n" + volume + password + more + "    deploy: {" + deploy + placed + "}\n",
             volumes)));
  };
  CHECK(database("postgres:16", "replicas: 2, ") == twice);
  CHECK(database("timescale/timescaledb:2", "replicas: 2, ") == twice);
  CHECK(database("mysql:8", "update_config: {order: start-first}, ") == twice);
  CHECK(database("mysql:8", "").empty());
  CHECK(database("cockroachdb/cockroach:v25.1.0", "replicas: 3, ") == twice);
  CHECK(database("mongo:7", "replicas: 3, ", "    command: mongod --replSet rs\n") ==
        Rules{"data-quorum-on-one-node", "update-restarts-all-members", "database-run-twice"});
}

TEST_CASE("the cure of an unknown key names the place that knows it") {
  CHECK(says(help_of("    deploy: {ports: ['80:80']}\n"), "move it to services.s"));
  CHECK(says(help_of("    replicas: 3\n"), "move it to deploy"));
  CHECK(says(help_of("    db:\n      image: box:1\n"), "db is a service: indent it like s"));
  CHECK(says(help_of("    deploy: {replica: 3}\n"), "did you mean replicas?"));
}

TEST_CASE("$$ helps only where a shell runs") {
  const std::string name = "    environment: {NAME: a}\n";
  CHECK(says(help_of(name + "    healthcheck: {test: [CMD, ready, $NAME]}\n"), "CMD-SHELL"));
  CHECK(says(help_of(name + "    command: [run, $NAME]\n"), "no shell replaces $$"));
  CHECK(says(help_of(name + "    command: sh -c 'run $NAME'\n"), "write $$"));
  CHECK(says(help_of(name + "    healthcheck: {test: ready $NAME}\n"), "write $$"));
}

TEST_CASE("dollars that reach a program, or lose a part of a word") {
  const Rules lost{"dollar-unescaped"};
  CHECK(reported("    healthcheck: {test: [CMD, pg_isready, -U, $$POSTGRES_USER]}\n") == lost);
  CHECK(reported("    command: redis-server --requirepass $${REDIS_PASSWORD}\n") == lost);
  CHECK(reported("    healthcheck: {test: pg_isready -U $$POSTGRES_USER}\n").empty());
  CHECK(reported("    command: [sh, -c, 'redis-server --requirepass $$REDIS_PASSWORD']\n").empty());
  CHECK(reported("    command: ['--ignored=^/(sys|proc)($$|/)']\n").empty());
  CHECK(reported("    environment: {P: 'pa$word'}\n") == lost);
  CHECK(reported("    environment: ['P=pa$word']\n") == lost);
  CHECK(reported("    environment: {P: 'v$VERSION', Q: $name, R: 'a${name}'}\n").empty());
}

TEST_CASE("a variable in a default stays as it is; a hash there is meant so") {
  const Rules lost{"dollar-unescaped"};
  CHECK(reported("    environment: {A: '${X:-${Y:-b}}'}\n") == lost);
  CHECK(reported("    environment: {A: '$X-$Y'}\n") == lost);
  CHECK(reported("    environment: {A: '$X-$(date)'}\n") == lost);
  CHECK(reported("    environment: {A: '$X:-${Y}'}\n") == lost);
  CHECK(reported("    environment: {A: '$X:-x$$y', B: '$X:-^a$', C: '$X:-$2y$05$abc', D: '$X:?set $X'}\n").empty());
  CHECK(reported("    environment: {A: '${X}-$Y', B: '$$X-$Y'}\n").empty());
  CHECK(reported("    environment: ['A=http://${X-${Y}}/']\n") == lost);
  CHECK(reported("    environment: {A: '${X:-$2y$05$abc}', B: '${X:-b}${Y:-c}', C: '${X:?$${Y}}'}\n").empty());
}

TEST_CASE("the client asks for the last variable of a text alone") {
  const Rules unasked{"dollar-unescaped"};
  CHECK(reported("    environment: {A: '${X:?need} $Y'}\n") == unasked);
  CHECK(reported("    environment: {A: '${X?need} ${Y:-b}'}\n") == unasked);
  CHECK(reported("    environment: {A: '$Y ${X:?need}', B: '${X:?need} $$'}\n").empty());
}

TEST_CASE("a variable behind a stray dollar hides it from the client") {
  const auto message = [](const std::string& command) {
    const std::vector<text::Finding> findings = judged(file("  s: {image: 'box:1', command: '" + command + "'}\n"));
    return findings.empty() ? "" : findings.front().message;
  };
  CHECK(says(message("echo $? on $HOST"), "silently removes"));
  CHECK(says(message("echo $HOST on $?"), "refuses the file"));
}

TEST_CASE("Traefik's labels") {
  const Rules unread{"proxy-labels-unread"};
  const std::string rule = "traefik.http.routers.a.rule=Host(`a`)";
  const std::string port = "traefik.http.services.a.loadbalancer.server.port=80";
  CHECK(reported("    labels: ['" + rule + "', " + port + "]\n") == unread);
  CHECK(reported("    deploy: {labels: ['" + rule + "']}\n") == unread);
  CHECK(reported("    deploy: {labels: ['" + rule + "', " + port + "]}\n").empty());
  CHECK(reported("    deploy: {labels: ['" + rule + "', traefik.enable=false]}\n").empty());
  CHECK(reported("    labels: [mine=1]\n").empty());
  CHECK(
      says(help_of("    deploy: {labels: ['traefik.tcp.routers.b.rule=HostSNI(`b`)']}\n"), "traefik.tcp.services.s."));
}

TEST_CASE("paths and devices of a node") {
  CHECK(reported("    volumes: ['./a.conf:/a.conf:ro']\n") == Rules{"path-on-each-node"});
  CHECK(reported("    volumes: ['/srv/a:/a']\n") == Rules{"path-on-each-node"});
  CHECK(reported("    volumes: ['/proc:/host/proc:ro', '/etc/localtime:/etc/localtime:ro']\n").empty());
  CHECK(reported("    volumes: ['/srv/a:/a']\n    deploy: {placement: {constraints: [node.labels.a == b]}}\n").empty());
  CHECK(reported("    volumes: ['/dev/ttyUSB0:/dev/ttyUSB0']\n") == Rules{"device-not-opened"});
  CHECK(reported("    volumes: ['/dev/shm:/dev/shm', '/dev/null:/x', '/dev/disk:/dev/disk:ro']\n").empty());
  CHECK(reported("    volumes: ['/dev/disk/by-id/x:/x']\n") == Rules{"device-not-opened"});
  CHECK(reported("    volumes: ['/dev/net/tun:/dev/net/tun']\n") == Rules{"device-not-opened"});
  CHECK(reported("    volumes: ['/dev/net/tun:/dev/net/tun']\n    cap_add: [NET_ADMIN]\n").empty());
  for (const char* mount : {"'${DATA:-/srv/data}:/d'", "'${DATA}/x:/d'", "'./${DATA}:/d'",
                            "{type: bind, source: '${DATA:-/srv/data}', target: /d}"})
    CHECK_MESSAGE(reported("    volumes: [" + std::string(mount) + "]\n") == Rules{"path-on-each-node"}, mount);
  CHECK(reported("    volumes: ['${DATA:-data}:/d']\n") == Rules{"object-undefined"});
  for (const char* mount : {"'${DATA}:/d'", "'${TIME:-/etc/localtime}:/etc/localtime:ro'"})
    CHECK_MESSAGE(reported("    volumes: [" + std::string(mount) + "]\n").empty(), mount);
  CHECK(
      reported("    volumes: ['vol:/d']\n", "volumes: {vol: {driver_opts: {type: none, o: bind, device: /srv/x}}}\n") ==
      Rules{"path-on-each-node"});
}

TEST_CASE("one path written in two ways") {
  CHECK(reported("    volumes: [{type: tmpfs, target: /d}, {type: tmpfs, target: /d/}]\n") == Rules{"target-twice"});
}

}  // namespace planner::test::deployed_files_test
