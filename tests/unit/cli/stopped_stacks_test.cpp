// Stacks that would lose data or expose something: which stop `plan`, `stack` and `lint`, and that each printed line
// ends the stop.
#include <doctest/doctest.h>

#include <filesystem>
#include <set>

#include "tests/support/given_stack.hpp"

namespace cli::test::stopped_stacks_test {
namespace {

using Rules = std::set<std::string>;

const std::string kZones =
    "[cluster]\nname = 'shop'\n[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n"
    "c = { managers = 1, workers = 1 }\n";
const std::string kPublicZones =
    "[fra]\na = { nodes = [{ hostname = 'a', role = 'manager', address = '198.51.100.1' }] }\n"
    "b = { nodes = [{ hostname = 'b', role = 'manager', address = '198.51.100.2' }] }\n"
    "c = { nodes = [{ hostname = 'c', role = 'manager', address = '198.51.100.3' }] }\n";
const std::string kPostgres = "image: 'postgres:17', environment: [POSTGRES_PASSWORD_FILE=/run/password]";
const std::string kRows = ", volumes: ['data:/var/lib/postgresql/data']";
const std::string kPin = "placement: {constraints: [node.hostname == fra-a-worker-1]}";
const Rules kNone, kUnpinned{"volume-left-behind"}, kUnmounted{"data-folder-not-mounted"}, kTwice{"database-run-twice"},
    kOpened{"port-misread"}, kPlain{"overlay-unencrypted"};

struct Project : GivenStack {
  Project() : GivenStack("") {}

  /// `key` is the one that names the file in the spec.
  void write(const std::string& services, const std::string& key = "stack.compose", const std::string& tables = kZones,
             const std::string& sections = "volumes: {data: {}}\n") const {
    folder.write("stack.yml", "version: '3.9'\nservices:\n  " + services + "\n" + sections);
    folder.write("cluster.toml", key + " = 'stack.yml'\n" + tables);
  }

  /// Returns the rules for which `plan` stops. The other commands must agree.
  static Rules stops() {
    std::filesystem::remove_all("plan");
    const Outcome planned = run({"plan", "-q"});
    INFO(planned.err);
    REQUIRE(planned.code <= 1);
    CHECK(std::filesystem::exists("plan") == (planned.code == 0));
    Rules rules;
    for (const nlohmann::json findings = json_of({"lint", "cluster.toml"})["findings"]; const auto& finding : findings)
      if (const std::string rule = finding["rule"]; finding["severity"] == "error" && has(planned.err, "allow " + rule))
        rules.insert(rule);
    CHECK(rules.empty() == (planned.code == 0));
    if (run({"stack", "--explain"}).code != 0) return rules;  // The plan writes no stack.
    CHECK(run({"stack"}).code == planned.code);
    CHECK(run({"stack", "--values"}).code == planned.code);
    return rules;
  }

  void expect(const std::string& services, const Rules& rules) const {
    for (const char* key : {"stack.compose", "stacks.blog.compose", "stacks.blog.files"}) {
      INFO(key, ": ", services);
      write(services, key);
      CHECK(stops() == rules);
    }
  }

  /// Returns the lines of the fix for the rule.
  static std::string line_for(const Rules& rules) {
    for (const nlohmann::json findings = json_of({"lint", "cluster.toml"})["findings"]; const auto& finding : findings)
      if (const std::string help = finding["help"]; rules.contains(finding["rule"]))
        return help.substr(help.find('\n') + 1);
    return "";
  }

  static std::string severity_alone(const std::string& rule) {
    for (const nlohmann::json findings = json_of({"lint", "stack.yml"})["findings"]; const auto& finding : findings)
      if (finding["rule"] == rule) return finding["severity"];
    return "";
  }
};

}  // namespace

TEST_CASE_FIXTURE(Project, "a service stops if its data is local and several nodes may run it") {
  expect("db: {" + kPostgres + kRows + "}", kUnpinned);
  CHECK(severity_alone("volume-left-behind") == "warning");
  expect("db: {" + kPostgres + ", volumes: ['/srv/db:/var/lib/postgresql/data']}", kUnpinned);
  expect("db: {" + kPostgres + kRows + ", deploy: {placement: {constraints: [node.role == worker]}}}", kUnpinned);
  expect("files: {image: minio/minio, command: server /data, volumes: ['data:/data']}", kUnpinned);
  expect("cache: {image: 'redis:7', volumes: ['data:/data']}", kUnpinned);
  expect("web: {image: 'example/web:1', volumes: ['data:/data']}", kUnpinned);
  expect("blog: {image: 'wordpress:6', volumes: ['/srv/blog:/var/www/html']}", kUnpinned);

  expect("db: {" + kPostgres + kRows + ", deploy: {" + kPin + "}}", kNone);
  expect("db: {" + kPostgres + kRows + ", deploy: {placement: {constraints: [node.id == abc]}}}", kNone);
  expect("db: {" + kPostgres + kRows + ", deploy: {labels: [swarmplan.data=disposable]}}", kNone);
  expect("db: {" + kPostgres + kRows + ", deploy: {replicas: 0}}", kNone);
  expect("dump: {" + kPostgres + kRows + ", command: pg_dump shop, deploy: {labels: [swarmplan.once=true]}}", kNone);
  expect("web: {image: 'example/web:1', volumes: ['/srv/data:/data']}", kNone);
  expect("web: {image: 'example/web:1', volumes: ['data:/data:ro']}", kNone);
}

TEST_CASE_FIXTURE(Project, "data on shared storage does not stop, but a local volume beside it does") {
  const std::string database = "db: {" + kPostgres + ", volumes: ['data:/var/lib/postgresql/data'";
  const std::string volumes =
      "volumes: {old: {}, data: {driver_opts: {type: nfs, o: addr=192.0.2.9, device: ':/db'}}}\n";
  write(database + "]}", "stack.compose", kZones, volumes);
  CHECK(stops() == kNone);
  write(database + ", 'old:/backup']}", "stack.compose", kZones, volumes);
  CHECK(stops() == kUnpinned);
}

TEST_CASE_FIXTURE(Project, "data that must last stops without a mount") {
  expect("db: {" + kPostgres + "}", kUnmounted);
  CHECK(severity_alone("data-folder-not-mounted") == "error");
  expect("db: {" + kPostgres + ", volumes: ['data:/var/lib/postgresql'], deploy: {" + kPin + "}}", kUnmounted);
  expect("git: {image: 'gitea/gitea:1.22'}", kUnmounted);
  expect("db: {" + kPostgres + ", tmpfs: [/var/lib/mysql]}", kUnmounted);

  expect("db: {" + kPostgres + ", deploy: {labels: [swarmplan.data=disposable]}}", kNone);
  expect("db: {" + kPostgres + ", volumes: [{type: tmpfs, target: /var/lib/postgresql/data}]}", kNone);
  expect("db: {image: postgres" + kRows + ", deploy: {" + kPin + "}}", kNone);
  expect("cache: {image: 'redis:7'}", kNone);
  expect("blog: {image: 'wordpress:6'}", kNone);
}

TEST_CASE_FIXTURE(Project, "two writers on one volume stop") {
  const auto with = [](const std::string& keys) { return "db: {" + kPostgres + kRows + ", deploy: {" + keys + "}}"; };
  expect(with(kPin + ", replicas: 2"), kTwice);
  expect(with("replicas: 3"), kTwice);
  expect(with("mode: global"), kTwice);
  CHECK(severity_alone("database-run-twice") == "warning");
  expect(with(kPin + ", mode: global"), kNone);
  for (const std::string key : {"update_config", "rollback_config"}) {
    expect(with(kPin + ", " + key + ": {order: start-first}"), kTwice);
    CHECK(severity_alone("database-run-twice") == "error");
    run({"report", "cluster.toml", "--fix", "--allow", "pin:blog_db"});
    CHECK(stops() == kNone);
  }
}

TEST_CASE_FIXTURE(Project, "two servers stop if they have one volume, or one name in several zones") {
  const auto server = [](const std::string& name, const std::string& zone) {
    return name + ": {" + kPostgres + kRows + ", deploy: {placement: {constraints: [node.hostname == fra-" + zone +
           "-worker-1]}}}";
  };
  expect(server("db", "a") + "\n  " + server("other", "a"), kTwice);
  expect(server("db", "a") + "\n  " + server("other", "b"), kNone);
  write("db: {" + kPostgres + kRows + "}", "stack.compose", kZones + "[services.db]\nper_zone = 1\n");
  CHECK(stops() == kTwice);
}

TEST_CASE_FIXTURE(Project, "two stacks stop if their servers write to the same files") {
  const auto stops_with = [&](const std::string& source) {
    write("db: {" + kPostgres + ", volumes: ['" + source + ":/var/lib/postgresql/data'], deploy: {" + kPin + "}}",
          "stacks.staging.compose = 'stack.yml'\nstacks.production.compose", kZones,
          "volumes: {own: {}, named: {name: shop_data}}\n");
    return has(words({"plan"}), "[database-run-twice]");
  };
  for (const char* source : {"named", "/srv/pg", "./pgdata"}) CHECK_MESSAGE(stops_with(source), source);
  CHECK_FALSE(stops_with("own"));
}

TEST_CASE_FIXTURE(Project, "a fork writes to the same files, and a folder of certificates is no data") {
  const auto pinned = [](const std::string& name, const std::string& image, const std::string& mount) {
    return name + ": {image: '" + image + "', volumes: ['" + mount + "'], deploy: {" + kPin + "}}";
  };
  expect(pinned("old", "redis:7", "data:/data") + "\n  " + pinned("new", "valkey/valkey:8", "data:/data"), kTwice);
  expect(
      pinned("one", "apache/kafka", "/srv/jmx:/opt/jmx") + "\n  " + pinned("two", "apache/kafka", "/srv/jmx:/opt/jmx"),
      kNone);
  expect("broker: {image: apache/kafka, volumes: ['/srv/certs:/certs']}", kNone);
  expect("broker: {image: apache/kafka, volumes: ['/srv/kafka:/var/lib/kafka/data']}", kUnpinned);
}

TEST_CASE_FIXTURE(Project, "start-first stops for every product that allows only one writer") {
  for (const std::string image : {"redis:7", "vaultwarden/server", "gitea/gitea:1.22"})
    expect("app: {image: '" + image + "', volumes: ['data:/data'], deploy: {update_config: {order: start-first}, " +
               kPin + "}}",
           kTwice);
}

TEST_CASE_FIXTURE(Project, "the printed lines for the spec let a database plan") {
  for (const std::string table : {"services", "stacks.blog.services"}) {
    INFO(table);
    const std::string key = table == "services" ? "stack.compose" : "stacks.blog.compose";
    for (const Rules& rules : {kUnmounted, kUnpinned}) {
      const std::string database = "db: {" + kPostgres + (rules == kUnpinned ? kRows : "") + "}";
      write(database, key);
      REQUIRE(stops() == rules);
      CHECK(has(words({"plan"}), "under [" + table + ".db] in the spec"));
      write(database, key, kZones + "[" + table + ".db]\n" + line_for(rules) + "\n");
      CHECK(stops() == kNone);
    }
  }
}

TEST_CASE_FIXTURE(Project, "each database gets its own lines, which no format shows as control characters") {
  write("db: {" + kPostgres + "}\n  other: {" + kPostgres + "}");
  const std::string said = run({"plan"}).err;
  for (const char* name : {"db", "other"})
    CHECK(has(said, std::string("\n    volumes = [\"") + name + "-data:/var/lib/postgresql/data\"]\n"));
  for (const char* format : {"markdown", "junit", "checkstyle", "github"})
    CHECK_FALSE(has(words({"lint", "--format", format}), "U+000A"));
  for (const char* format : {"text", "markdown", "html"})
    CHECK_FALSE(has(words({"report", "--format", format}), "U+000A"));
}

TEST_CASE_FIXTURE(Project, "report --fix pins a database, also an optional one") {
  for (const std::string labels : {"", "swarmplan.optional=true"}) {
    write("web: {image: 'web:1'}\n  db: {image: 'mongo:8', volumes: ['data:/data/db'], deploy: {labels: [" + labels +
          "]}}");
    REQUIRE(stops() == kUnpinned);
    run({"report", "cluster.toml", "--fix"});
    CHECK(stops() == kNone);
  }
}

TEST_CASE_FIXTURE(Project, "a RabbitMQ that loses its volume's data at each restart stops") {
  const std::string queue = "queue: {image: 'rabbitmq:4', volumes: ['data:/var/lib/rabbitmq'], deploy: {" + kPin + "}}";
  const Rules renamed{"rabbitmq-name-changes"};
  expect(queue, renamed);
  write(queue);
  write(queue, "stack.compose", kZones + "[services.queue]\n" + line_for(renamed) + "\n");
  CHECK(stops() == kNone);
}

TEST_CASE_FIXTURE(Project, "SQLite with several writers stops") {
  const std::string vault = "vault: {image: vaultwarden/server, volumes: ['data:/data'], deploy: {replicas: 3";
  expect(vault + "}}", {"database-run-twice", "replicas-not-supported", "volume-left-behind"});
  expect(vault + ", " + kPin + "}}", kTwice);
}

TEST_CASE_FIXTURE(Project, "a password that reaches only the proxy of a recipe stops") {
  const auto proxy = [](const std::string& variable) {
    return "db: {image: 'haproxy:3.2', environment: [" + variable +
           "], deploy: {labels: [swarmplan.recipe=postgres/2]}}";
  };
  expect(proxy("POSTGRES_PASSWORD_FILE=/run/password"), {"settings-reach-only-proxy"});
  expect(proxy("POSTGRES_DB=shop"), kNone);
}

TEST_CASE_FIXTURE(Project, "a port that was bound to one address stops, and its printed form does not") {
  const auto cache = [](const std::string& port) { return "cache: {image: 'redis:7', ports: [" + port + "]}"; };
  for (const std::string port : {"'10.0.0.5:6379:6379'", "'10.0.0.5::6379'", "'[fd00::5]:6379:6379/udp'",
                                 "'${BIND:-10.0.0.5}:7000-7002:7000-7002'"})
    for (const char* key : {"stack.compose", "stacks.blog.compose", "stacks.blog.files"}) {
      INFO(key, ": ", port);
      write(cache(port), key);
      CHECK(stops() == kOpened);
      write(cache(line_for(kOpened)), key);
      CHECK(stops() == kNone);
    }
  write(cache("{target: 6379, published: 6379, host_ip: 10.0.0.5, mode: host}"));
  CHECK(stops() == kOpened);
  write("web: {image: 'web:1'}", "stack.compose", kZones + "[services.web]\nports = ['10.0.0.5:80:80']\n");
  CHECK(stops() == kOpened);

  write(cache("'127.0.0.1:6379:6379'"), "stacks.blog.files");
  CHECK(stops() == kOpened);
  write(cache("'127.0.0.1:6379:6379', '127.0.0.1::6380'"));
  CHECK(stops() == kNone);
  CHECK_FALSE(has(words({"stack"}), "ports:"));
}

TEST_CASE_FIXTURE(Project, "a port that the stack no longer has does not stop") {
  write("web: {image: 'web:1'}\n  debug: {image: 'debug:1', profiles: [debug], ports: ['10.0.0.5:81:81']}");
  CHECK(stops() == kNone);
  write("web: {image: 'web:1', ports: ['10.0.0.5:80:80']}");
  folder.write("prod.yml", "services:\n  web:\n    ports: !override ['80:80']\n");
  folder.write("cluster.toml", "stack.compose = ['stack.yml', 'prod.yml']\n" + kZones);
  CHECK(stops() == kNone);
}

TEST_CASE_FIXTURE(Project, "a port that its networks keep private stops") {
  for (const std::string network :
       {"internal: true", "driver: bridge, driver_opts: {com.docker.network.bridge.host_binding_ipv4: 127.0.0.1}"}) {
    INFO(network);
    const auto with_port = [&](const std::string& port, const std::string& names) {
      write("cache: {image: 'redis:7', ports: [" + port + "], networks: [" + names + "]}", "stack.compose", kZones,
            "networks: {front: {}, back: {" + network + "}}\n");
      return stops();
    };
    CHECK(with_port("'6379:6379'", "back") == kOpened);
    CHECK(with_port(line_for(kOpened), "back") == kNone);
    CHECK(with_port("'6379:6379'", "back, front") == kNone);
  }
}

TEST_CASE_FIXTURE(Project, "services stop if they talk in plain text between public addresses") {
  const std::string both = "web: {image: 'web:1'}\n  cache: {image: 'redis:7'}";
  const std::string on_a = ", deploy: {placement: {constraints: [node.hostname == a]}}}";
  for (const char* key : {"stack.compose", "stacks.blog.compose", "stacks.blog.files"}) {
    INFO(key);
    write(both, key, kPublicZones);
    CHECK(stops() == kPlain);
    write(both, key, kPublicZones, "networks:\n  default:\n    " + line_for(kPlain) + "\n");
    CHECK(stops() == kNone);
    write("web: {image: 'web:1', deploy: {replicas: 3}}", key, kPublicZones);
    CHECK(stops() == kNone);
    write("web: {image: 'web:1'" + on_a + "\n  cache: {image: 'redis:7'" + on_a, key, kPublicZones);
    CHECK(stops() == kNone);
  }
  write("web: {image: 'web:1'}", "stacks.shop.files = 'stack.yml'\nstacks.blog.files", kPublicZones);
  CHECK(stops() == kNone);  // Each stack has its own default network.
}

TEST_CASE_FIXTURE(Project, "a stack that plans is private if the name of a variable may mean a password") {
  for (const std::string variable :
       {"KEY=word", "AUTH=word", "BASIC_AUTH=admin:1234", "MINIO_KEY=12345", "MODE=word"}) {
    INFO(variable);
    write("web: {image: 'web:1', environment: ['" + variable + "']}");
    REQUIRE(stops() == kNone);
    const std::filesystem::perms mode = std::filesystem::status("plan/stack.yml").permissions();
    CHECK(((mode & std::filesystem::perms::others_read) == std::filesystem::perms::none) == (variable != "MODE=word"));
  }
}

TEST_CASE_FIXTURE(Project, "what init writes plans, or init says what to decide") {
  for (const std::string port : {"", "10.0.0.5:"}) {
    std::filesystem::remove("cluster.toml");
    std::filesystem::remove("stack.yml");
    folder.write("compose.yml", "services:\n  db: {" + kPostgres + ", ports: ['" + port + "5432:5432']}\n");
    const std::string said = words({"init"});
    CHECK(has(said, "Decide this first") == !port.empty());
    CHECK(stops() == (port.empty() ? kNone : kOpened));
  }
}

}  // namespace cli::test::stopped_stacks_test
