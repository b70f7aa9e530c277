// In a decentralized plan, compose.yml keeps the meaning of the user's compose files, and services.sh copies the files
// that they refer to.
#include <doctest/doctest.h>

#include <string>

#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::for_hosts_test {
namespace {

struct Hosts {
  TemporaryFolder folder;
  Outcome outcome;

  explicit Hosts(const std::string& compose, const std::string& more = "", const std::string& later = "") {
    folder.write("c.yml", compose);
    folder.write("d.yml", later);
    folder.write("app.conf", "one\n");
    folder.write("cluster.toml",
                 "[cluster]\nname = \"shop\"\n[fra.a]\nloadbalancer = { count = 1, address = [\"10.0.0.1\"] }\n"
                 "services = { count = 1, address = [\"10.0.0.2\"] }\n[stack]\ncompose = " +
                     std::string(later.empty() ? "\"c.yml\"\n" : "[\"c.yml\", \"d.yml\"]\n") + more);
    plan();
  }
  void plan() { outcome = run({"plan", folder.file("cluster.toml"), "-o", folder.file("plan")}); }
  std::string file(const std::string& name) const {
    REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
    return read_file(folder.file("plan/" + name));
  }
  /// Returns one service of compose.yml as YAML text.
  std::string service(const std::string& name) const {
    const planner::yaml::YamlReading reading = planner::yaml::read_yaml(file("compose.yml"), "compose.yml");
    const planner::yaml::YamlValue* found = reading.root->get("services")->get(name);
    return found == nullptr ? "" : planner::yaml::print_yaml(*found);
  }
};

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string error_of(const std::string& web, const std::string& api = "") {
  const Hosts hosts("services:\n  web: {image: w, " + web + "}\n  api: {image: a, " + api + "}\n");
  return hosts.outcome.code == 0 ? "" : hosts.outcome.err;
}

}  // namespace

TEST_CASE("only one container on a service host can publish a port") {
  for (const char* twice : {"ports: ['80:8080'], deploy: {replicas: 2}", "ports: ['${PORT:-80}:80'], scale: 2",
                            "ports: [{target: 8080, published: '80'}], scale: '${COUNT:-2}'"})
    CHECK_MESSAGE(has(error_of(twice), "2 containers that publish port 80"), twice);
  CHECK(has(error_of("ports: ['${PORT}:80'], scale: 2"), "2 containers that publish port ${PORT}"));
  CHECK(has(error_of("ports: ['80-81:80-81'], scale: 2"), "2 containers that publish ports 80-81"));
  CHECK(has(error_of("ports: ['80-81:80'], scale: 3"), "3 containers that publish ports 80-81"));

  const std::string first = "ports: ['80:8080']";
  const std::string taken = "web also publishes port 80";
  for (const char* same : {"ports: ['127.0.0.1:80:81']", "ports: ['79-80:79-80']", "ports: ['${PORT:-80}:80']"})
    CHECK_MESSAGE(has(error_of(first, same), taken), same);
  CHECK(has(error_of("ports: ['0.0.0.0:80:80']", "ports: ['127.0.0.1:80:80']"), taken));
  CHECK(has(error_of("ports: ['80:80', '80:81']"), taken));
  CHECK(has(error_of("ports: ['80-81:80', '81-82:81'], scale: 2"), "web also publishes ports 80-81"));
  CHECK(has(error_of("ports: ['80-81:80'], scale: 2", "ports: ['80:80']"), "api also publishes port 80"));
  CHECK(has(error_of("ports: ['80-82:80'], scale: 2", "ports: ['80-82:80'], scale: 2"), "also publishes ports 80-82"));
  CHECK(error_of("ports: ['80-83:80'], scale: 2", "ports: ['80-83:80'], scale: 2") == "");
  CHECK(error_of("ports: ['80:80', '0.0.0.0:80:80']", "scale: 2, deploy: {replicas: 3}, profiles: [debug]") == "");
  for (const char* fine :
       {"ports: ['80:80/udp']", "ports: ['80:80'], scale: 0", "ports: ['80:80'], profiles: [debug]",
        "ports: ['81-82:80'], scale: 2", "ports: ['80'], scale: 2", "ports: ['${PORT:-81}:80'], scale: '${COUNT:-1}'",
        "ports: ['0.0.0.0:81:80', '[::]:81:80']", "ports: ['${HTTP}:80', '${HTTPS}:443']"})
    CHECK_MESSAGE(error_of(first, fine) == "", fine);
}

TEST_CASE("the value of an env file decides whether ports clash, and not the default") {
  Hosts hosts("services:\n  web: {image: w, ports: ['80:80']}\n  api: {image: a, ports: ['${PORT:-80}:80']}\n",
              "env_file = \"shop.env\"\n");
  hosts.folder.write("shop.env", "PORT=81\n");
  hosts.plan();
  CHECK_MESSAGE(hosts.outcome.code == 0, hosts.outcome.err);
  hosts.folder.write("shop.env", "PORT=80\n");
  hosts.plan();
  CHECK(has(hosts.outcome.err, "web also publishes port 80"));
}

TEST_CASE("a service host needs a number of containers that Compose accepts, and a name for each") {
  CHECK(has(error_of("scale: -1"), "services.web.scale: \"-1\" is not a number"));
  CHECK(has(error_of("deploy: {replicas: many}"), "services.web.deploy.replicas: \"many\""));
  CHECK(has(error_of("scale: 2, deploy: {replicas: 3}"), "it is 2 and deploy.replicas is 3"));
  CHECK(has(error_of("container_name: shop, scale: 2"), "would run 2 containers"));
  CHECK(has(error_of("container_name: shop", "container_name: shop"), "the container of web"));
  CHECK(error_of("container_name: shop", "scale: 2, deploy: {replicas: 2}") == "");
}

TEST_CASE("the .env of the project is not ignored, so it cannot open a private port") {
  const std::string compose = "services:\n  web: {image: w, ports: ['${BIND:-0.0.0.0}:9090:90', '${PORT:-80}:80']}\n";
  Hosts unnamed(compose), named(compose, "env_file = \".env\"\n");
  for (Hosts* hosts : {&unnamed, &named}) {
    hosts->folder.write(".env", "BIND=127.0.0.1\nPORT=81\n");
    hosts->plan();
  }
  CHECK(unnamed.outcome.code == 1);
  CHECK(has(unnamed.outcome.out + unnamed.outcome.err, "dot-env-unread"));
  CHECK(has(named.file("haproxy.sh"), "plan() {\n  publish 81 tcp\n  region"));
}

TEST_CASE("load balancers that have no port to forward to are not said to serve clients") {
  const auto output = [](const std::string& keys, const char* command, const std::string& more = "") {
    const Hosts hosts("services:\n  web: {image: w, " + keys + "}\n", more);
    return run({command, hosts.folder.file("cluster.toml"), "--format", "json"}).out;
  };
  for (const char* command : {"lint", "report"}) {
    for (const char* closed :
         {"", "ports: ['80']", "ports: ['80:80/udp']", "ports: ['${PORT}:80']", "ports: ['80:80'], scale: 0"})
      CHECK_MESSAGE(has(output(closed, command), "loadbalancer-unanswered"), closed);
    CHECK(has(output("ports: ['127.0.0.1:80:80']", command), "only-port-dropped"));
    for (const char* open : {"ports: ['80:80']", "ports: ['${PORT:-80}:80']", "ports: ['80:80'], scale: '${COUNT}'"})
      CHECK_MESSAGE(!has(output(open, command), "loadbalancer-unanswered"), open);
    CHECK(!has(output("network_mode: host", command, "[network]\nown_balancer = true\n"), "loadbalancer-unanswered"));
  }
  CHECK(has(output("ports: ['80:80', '53:53/udp']", "lint"), "web publishes port 53/udp, but HAProxy"));
  for (const char* ports : {"'${PORT}'", "'${PORT}:81'", "'80:80', '${PORT}:81'", "'80:80', '53:53/udp', '81:${PORT}'"})
    CHECK_MESSAGE(has(output(std::string("ports: [") + ports + "]", "lint"), "set PORT in an env file of the spec"),
                  ports);
  CHECK(has(Hosts("services:\n  web: {image: w, ports: ['443:443', '80:${TARGET}']}\n").file("compose.yml"),
            "Public ports: 443/tcp\n"));
  CHECK(has(output("ports: ['80:80', '53:53/udp']", "report"), "the ports of web that they do not forward"));
  CHECK(has(output("", "report"), "no client needs the load balancers"));
  CHECK(has(Hosts("services:\n  web: {image: w}\n").file("NEXT.md"), "because no service publishes a TCP port"));
}

TEST_CASE("service hosts keep what Compose obeys and Swarm does not") {
  const Hosts hosts(R"(services:
  vpn: {image: v, privileged: true, devices: [/dev/net/tun], container_name: tunnel, build: ., ports: ["127.0.0.1:81:80"]}
  app:
    image: a
    network_mode: service:vpn
    depends_on: {vpn: {condition: service_healthy}}
    environment: {A: "${B:+set}", C: null, D: 1.10, E: $$5}
networks: {lan: {driver: macvlan}}
)");
  for (const char* part : {"privileged: true", "/dev/net/tun", "container_name: tunnel", "127.0.0.1:81:80"})
    CHECK_MESSAGE(has(hosts.service("vpn"), part), part);
  CHECK_FALSE(has(hosts.service("vpn"), "build"));
  for (const char* part : {"service:vpn", "service_healthy", "A=${B:+set}", "- C\n", "D=1.10", "E=$$5"})
    CHECK_MESSAGE(has(hosts.service("app"), part), part);
  CHECK(has(hosts.file("compose.yml"), "driver: macvlan"));
}

TEST_CASE("later files and the spec are merged into compose.yml") {
  const Hosts hosts(
      "services:\n  app: {image: a, restart: always, environment: [A=1, B=1, C=1], depends_on: [b]}\n"
      "  b: {image: b}\n  c: {image: c}\n",
      "[services.app]\nenv = { C = \"3\" }\n[services.extra]\nimage = \"e:1\"\n",
      "services:\n  app: {environment: {B: 2}, depends_on: {c: {condition: service_healthy}}}\n");
  for (const char* part : {"image: a", "restart: always", "A=1", "B=2", "C=3", "  b:", "  c:"})
    CHECK_MESSAGE(has(hosts.service("app"), part), part);
  CHECK(has(hosts.service("extra"), "e:1"));
}

TEST_CASE("Appwrite on service hosts gets the database and the bucket, and does not wait for a local database") {
  const Hosts hosts(R"(services:
  api: {image: appwrite/appwrite, environment: [_APP_DB_HOST], depends_on: ["${_APP_DB_HOST:-mongodb}", db, redis]}
  cron: {image: appwrite/appwrite, entrypoint: maintenance, profiles: [one]}
  db: {image: mariadb, profiles: [local]}
  redis: {image: redis}
)",
                    "[database]\nengine = \"postgresql\"\nhost = \"db.example\"\n[storage]\ndriver = \"wasabi\"\n");
  for (const char* name : {"api", "cron"})
    for (const char* part : {"_APP_DB_HOST=db.example", "_APP_DB_PASS=${_APP_DB_PASS:?", "_APP_STORAGE_DEVICE=wasabi"})
      CHECK_MESSAGE(has(hosts.service(name), part), part);
  CHECK(has(hosts.service("api"), "depends_on:\n  - redis\n"));
  CHECK(has(hosts.service("db"), "profiles:"));
}

TEST_CASE("the load balancers get the ports that other machines can reach") {
  const Hosts hosts("services:\n  app: {image: a, ports: ['${HTTP:-8087}:80', '127.0.0.1:9099:90']}\n");
  CHECK(has(hosts.file("haproxy.sh"), "8087"));
  CHECK_FALSE(has(hosts.file("haproxy.sh"), "9099"));
}

TEST_CASE("a port that is bound to one address keeps it, and no load balancer or firewall opens it") {
  const Hosts hosts(R"(services:
  app: {image: a, ports: ["80:80", "0.0.0.0:7443:443", "[::]:7444:443"]}
  cache:
    image: c
    ports:
      - 10.0.0.2:7001:1
      - 198.51.100.2:7002:2/udp
      - "[fd00::2]:7003:3"
      - ${BIND:-172.17.0.1}:7004:4
      - ${OWN}:7005:5
      - 10.0.0.2:7006-7007:6-7
      - {target: 8, published: 7008, host_ip: 10.0.0.2}
  admin: {image: d, networks: [lan], ports: ["7010:10"]}
networks: {lan: {driver_opts: {com.docker.network.bridge.host_binding_ipv4: 10.0.0.2}}}
)",
                    "[services.extra]\nimage = \"e:1\"\nports = [\"10.0.0.2:7009:9\"]\n");
  CHECK(has(hosts.service("cache"), "10.0.0.2:7001:1"));
  CHECK(has(hosts.service("extra"), "10.0.0.2:7009:9"));
  for (const char* name : {"haproxy.sh", "firewall.sh", "machines.auto.tfvars.json"}) {
    CAPTURE(name);
    CHECK(has(hosts.file(name), "7443"));
    CHECK(has(hosts.file(name), "7444"));
    for (int port = 7001; port <= 7010; ++port) CHECK_MESSAGE(!has(hosts.file(name), std::to_string(port)), port);
  }
}

TEST_CASE("files that services only read are copied, and new content replaces their containers") {
  Hosts hosts(R"(services:
  app: {image: a, configs: [conf], volumes: ["../shared:/shared:ro", "./data:/data", "/etc/ssl:/ssl:ro"]}
  backup: {image: b, volumes: ["./data/dump:/dump:ro"]}
configs: {conf: {file: app.conf}}
)");
  const std::string script = hosts.file("services.sh"), before = hosts.service("app");
  CHECK(has(script, "copy_to ../app.conf files/app.conf\n"));
  CHECK(has(script, "copy_to ../../shared files/__/shared\n"));
  CHECK_FALSE(has(script, "files/data"));
  CHECK(has(before, "./files/__/shared:/shared:ro"));
  CHECK(has(hosts.file("compose.yml"), "./files/app.conf"));
  CHECK(has(run({"lint", hosts.folder.file("cluster.toml")}).out, "data is writable, so services.sh does not copy it"));
  const auto sent = [&] {
    return run({"stack", hosts.folder.file("cluster.toml"), "--values", "--file", "compose.yml"}).out;
  };
  const std::string first = sent();
  hosts.folder.write("app.conf", "two\n");
  CHECK(sent() != first);
}

TEST_CASE("what the hosts could not run is an error at its line, for plan and for lint") {
  for (const char* keys :
       {"{build: .}", "{image: a, prots: [80]}", "{image: a, ports: 80}", "{image: a, ports: ['x:y']}",
        "{extends: {file: e.yml, service: e}}", "{image: a, networks: [none]}", "{image: a, profiles: [p]}",
        "{image: a, secrets: [s]}\nsecrets: {s: {external: true}}"}) {
    CAPTURE(keys);
    const Hosts hosts(std::string("services:\n  app: ") + keys + "\n");
    CHECK(hosts.outcome.code == 2);
    CHECK(has(hosts.outcome.err, "c.yml:"));
    CHECK_FALSE(has(hosts.outcome.err, "stack deploy"));
    CHECK(run({"lint", hosts.folder.file("cluster.toml")}).code != 0);
  }
}

}  // namespace cli::test::for_hosts_test
