// What the conversion changes by default, so that a stack keeps running and keeps its passwords to itself.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"
#include "tests/support/repository.hpp"

namespace cli::test::safe_defaults_test {
namespace {

const std::string kSwarm = "[fra.a]\nmanagers = 3\nworkers = 2\n";

struct Project : GivenStack {
  Project() : GivenStack("") {}

  void write(const std::string& compose, const std::string& tables = kSwarm) const {
    folder.write("stack.yml", "services:\n  " + compose + "\n");
    folder.write("cluster.toml", "stack.compose = 'stack.yml'\n" + tables);
  }
};

}  // namespace

TEST_CASE_FIXTURE(Project, "without a Swarm, a server restarts after a reboot, and a job does not") {
  const auto restarts = [&](const std::string& services) {
    write(services, "[fra.a]\nservices = 2\n");
    REQUIRE(run({"plan"}).code == 0);
    return has(planner::test::read_file("plan/compose.yml"), "unless-stopped");
  };
  CHECK(restarts("web: {image: 'web:1'}"));
  CHECK(restarts("worker: {image: 'web:1', command: sidekiq}"));
  CHECK_FALSE(restarts("web: {image: 'web:1', restart: 'no'}"));
  CHECK_FALSE(restarts("schema: {image: 'web:1', command: 'manage.py migrate'}"));
  CHECK_FALSE(restarts("buckets: {image: minio/mc, entrypoint: 'mc mb store/files'}"));
  CHECK_FALSE(restarts("web: {image: 'web:1', deploy: {restart_policy: {condition: on-failure}}}"));
  CHECK_FALSE(
      restarts("schema: {image: 'web:1'}\n"
               "  web: {image: 'web:1', restart: always,\n"
               "        depends_on: {schema: {condition: service_completed_successfully}}}"));
}

TEST_CASE_FIXTURE(Project, "a config with a password becomes a secret at the same path") {
  write("web: {image: 'web:1', configs: [settings]}\nconfigs: {settings: {file: ./settings.ini}}");
  folder.write("settings.ini", "colour = blue\n");
  CHECK_FALSE(has(words({"stack"}), "secrets:"));
  folder.write("settings.ini", "password = hunter2hunter2\n");
  CHECK(has(words({"stack"}), "secrets: - source: settings target: /settings"));
  CHECK_FALSE(has(words({"stack"}), "configs:"));
}

TEST_CASE_FIXTURE(Project, "the token for DNS in a Caddyfile is a password") {
  write("proxy: {image: 'caddy:2', volumes: ['./Caddyfile:/etc/caddy/Caddyfile:ro']}",
        "stack.as_configs = ['./Caddyfile']\n" + kSwarm);
  const auto is_secret = [&](const std::string& token) {
    folder.write("Caddyfile", "shop.example {\n  tls {\n    dns cloudflare " + token + "\n  }\n}\n");
    return has(words({"stack"}), "secrets:");
  };
  CHECK(is_secret("k3J9xQ2mV7pL0aZ8sD4fG6hN1bT5yR"));
  CHECK_FALSE(is_secret("{env.CF_API_TOKEN}"));
}

TEST_CASE_FIXTURE(Project, "the network on which Appwrite's executor starts containers is attachable") {
  write(
      "executor: {image: 'openruntimes/executor:0.7.22', networks: [runtimes],\n"
      "             environment: [OPR_EXECUTOR_NETWORK=runtimes]}\nnetworks: {runtimes: {name: runtimes}}");
  CHECK(has(words({"stack"}), "attachable: true"));
}

TEST_CASE_FIXTURE(Project, "a .env stops a stack only if it would change a value") {
  write("web: {image: 'web:${TAG:-1}'}");
  folder.write(".env", "TAG=1\n");
  CHECK(run({"plan"}).code == 0);
  folder.write(".env", "TAG=2\n");
  CHECK(has(words({"plan"}), "[dot-env-unread]"));
}

TEST_CASE_FIXTURE(Project, "a client of a database, and a database in a tmpfs, stop nothing") {
  for (const char* service :
       {"tool: {image: 'mcp/postgres'}",
        "db: {image: 'registry.example/postgis:2025-seeded', tmpfs: [/var/lib/postgresql/data]}"}) {
    write(service);
    CHECK_MESSAGE(run({"plan"}).code == 0, service);
  }
}

TEST_CASE_FIXTURE(Project, "local files on several nodes, and data outside its residency, stop a plan") {
  write("web: {image: 'web:1'}", "[storage]\ndriver = 'local'\n[fra.a]\nservices = 6\n");
  CHECK(has(words({"plan"}), "allow storage-local-on-several-nodes"));
  write("web: {image: 'web:1', volumes: ['/mnt/nfs/files:/files'], deploy: {labels: [swarmplan.data=all]}}",
        "[storage]\ndriver = 'local'\n[fra.a]\nservices = 6\n");
  CHECK(run({"plan"}).code == 0);
  write(
      "web: {image: 'web:1'}\n  graphs: {image: grafana/grafana, volumes: ['graphs:/var/lib/grafana']}\n"
      "volumes: {graphs: {}}",
      "[storage]\ndriver = 'local'\n" + kSwarm);
  CHECK(has(words({"plan"}), "allow storage-local-on-several-nodes"));
  write("web: {image: 'web:1'}",
        "[residency]\ndata = ['eu']\n[database]\nengine = 'postgresql'\nregions = ['us.iad']\n"
        "[eu.fra.a]\nmanagers = 3\n[us.iad.a]\nworkers = 1\n");
  CHECK(has(words({"plan"}), "allow residency-crossed"));
}

}  // namespace cli::test::safe_defaults_test
