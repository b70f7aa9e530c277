// The data port of a database, a cache or a queue stays off the Internet, unless its owner says that it may be public.
#include <doctest/doctest.h>

#include <regex>

#include "tests/support/given_stack.hpp"
#include "tests/support/repository.hpp"

namespace cli::test::private_ports_test {
namespace {

const std::string kWorkers =
    "[fra.a]\nmanagers = { count = 1, address = ['10.0.0.1'] }\nworkers = { count = 1, address = ['10.0.0.2'] }\n";
const std::string kBalancer = "loadbalancer = { count = 1, address = ['10.0.0.3'] }\n";
const std::string kSwarm = kWorkers + kBalancer;
const std::string kHosts = "[fra.a]\nservices = { count = 1, address = ['10.0.0.2'] }\n" + kBalancer;

struct Project : GivenStack {
  Project() : GivenStack("") {}

  void write(const std::string& layout, const std::string& port, const std::string& comment = "") const {
    folder.write("cluster.toml", "stack.compose = 'stack.yml'\n" + layout);
    folder.write("stack.yml", "services:\n  web: {image: 'web:1', ports: ['443:443']}\n  cache:\n    image: redis:7\n" +
                                  comment + "\n    ports: [" + port + "]\n");
  }

  /// Returns true if the plan lets clients through the load balancers to the port of Redis.
  static bool is_open() {
    const std::string firewall = planner::test::read_file("plan/firewall.sh");
    const std::size_t begin = firewall.find("    loadbalancer)");
    REQUIRE(begin != std::string::npos);
    const std::regex from_everywhere("\n +tcp dport [^\n]*6379");
    return std::regex_search(firewall.substr(begin, firewall.find(";;", begin) - begin), from_everywhere);
  }
};

}  // namespace

TEST_CASE_FIXTURE(Project, "a published data port stops a plan that has load balancers") {
  for (const std::string& layout : {kSwarm, kHosts})
    for (const char* port : {"'6379:6379'", "'16379:6379'", "{target: 6379, published: 6379}"}) {
      INFO(layout, port);
      write(layout, port);
      CHECK(run({"plan"}).code == 1);
      CHECK(has(words({"lint"}), "anybody on the Internet could connect to it [port-misread]"));
    }
  write(kWorkers, "'6379:6379'");
  CHECK(run({"plan"}).code == 0);
  CHECK(has(words({"lint"}), "warning: services.cache publishes port 6379"));
}

TEST_CASE_FIXTURE(Project, "the address 0.0.0.0 opens a data port, and an allow comment keeps it private") {
  for (const std::string& layout : {kSwarm, kHosts}) {
    INFO(layout);
    write(layout, "'0.0.0.0:6379:6379'");
    REQUIRE(run({"plan"}).code == 0);
    CHECK(is_open());
    write(layout, "'6379:6379'", "    # swarmplan: allow port-misread because only the office reaches the nodes");
    REQUIRE(run({"plan"}).code == 0);
    CHECK_FALSE(is_open());
  }
  CHECK_FALSE(has(planner::test::read_file("plan/haproxy.sh"), "6379"));
}

TEST_CASE_FIXTURE(Project, "the written stack keeps that a data port may be public") {
  write(kSwarm, "'0.0.0.0:6379:6379'");
  folder.write("written.yml", run({"stack"}).out);
  folder.write("nodes.toml", kSwarm);
  const std::string said = words({"lint", "nodes.toml", "written.yml"});
  CHECK_MESSAGE(!has(said, "port-misread"), said);
}

TEST_CASE_FIXTURE(Project, "comments, settings and baselines that name database-on-mesh still open") {
  write(kSwarm, "'6379:6379'", "    # swarmplan: allow database-on-mesh because only the office reaches the nodes");
  CHECK(run({"plan"}).code == 0);
  CHECK(run({"lint"}).code == 0);

  write(kSwarm + "[lint]\nignore = ['database-on-mesh']\n", "'6379:6379'");
  CHECK(run({"lint"}).code == 1);  // The settings are valid, but whoever ignored that hint has not accepted an error.

  write(kSwarm, "'6379:6379'");
  folder.write("known.txt", "database-on-mesh\tstack.yml\tservices.cache.ports.6379:6379\n");
  CHECK(run({"lint", "--baseline", "known.txt", "--strict-baseline"}).code == 0);
}

TEST_CASE_FIXTURE(Project, "an allow comment that has expired lets no stack pass") {
  const std::string comment = "    # swarmplan: allow port-misread because it moves soon until ";
  write(kSwarm, "'6379:6379'", comment + "2999-01-01");
  CHECK(run({"stack"}).code == 0);
  write(kSwarm, "'6379:6379'", comment + "2020-01-01");
  for (const char* command : {"plan", "stack", "lint"}) CHECK_MESSAGE(run({command}).code == 1, command);
  CHECK(run({"stack", "--values"}).code == 1);
}

}  // namespace cli::test::private_ports_test
