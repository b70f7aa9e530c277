// bootstrap.sh makes no Swarm whose services would call each other over public addresses in plain text.
#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/scripts/script_files.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/report_fixture.hpp"
#include "tests/support/repository.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::plain_text_test {
namespace {

const std::string kServices = R"(
[services.web]
image = "registry.example/web:1"
replicas = 2
env = { REDIS_HOST = "cache" }
[services.cache]
image = "redis:7"
data = "disposable"
)";

const std::string kWithoutAddresses = R"([fra]
a = { nodes = [{ hostname = "m", role = "manager" }] }
b = { nodes = [{ hostname = "v", role = "worker" }, { hostname = "w", role = "worker" }] }
)";

const std::string kWithTunnels = R"([network]
wireguard_port = 51820
[fra]
a = { nodes = [{ hostname = "m", role = "manager", address = "10.99.0.1", public = "198.51.100.1" }] }
b = { nodes = [{ hostname = "w", role = "worker", address = "10.99.0.2", public = "198.51.100.3" }] }
)";

const std::string kPublicHosts = "m 198.51.100.1\nv 198.51.100.2\nw 198.51.100.3\n";

/// The machines m, v and w, at addresses that begin with `prefix` and end with 1, 2 and 3.
struct Machines {
  FakeSwarm swarm;

  explicit Machines(const std::string& prefix = "198.51.100.") {
    int number = 0;
    for (const char* name : {"m", "v", "w"}) swarm.add_engine(prefix + std::to_string(++number), name);
  }
  Run bootstrap(const std::string& spec, const std::string& hosts) const {
    swarm.write("hosts.txt", hosts);
    return swarm.run(scripts::emit_bootstrap_script(*pipeline::assess(spec, "cluster.toml").report),
                     "--hosts hosts.txt", "SWARMPLAN_ON=" + repository("tests/support/fake_docker/on"));
  }
};

TEST_CASE("bootstrap.sh refuses public addresses from --hosts before it reaches any machine") {
  for (const std::string& hosts :
       {kPublicHosts, std::string("m 198.51.100.1\n"), std::string("m 2001:db8::1\nv 2001:db8::2\nw 10.0.0.3\n")}) {
    const Machines machines;
    const Run run = machines.bootstrap(kWithoutAddresses + kServices, hosts);
    CHECK_MESSAGE(run.code == 1, run.output);
    CHECK(contains(run.output, "# swarmplan: allow overlay-unencrypted because REASON"));
    CHECK(machines.swarm.read("calls").empty());
  }
}

TEST_CASE("bootstrap.sh accepts private addresses, and public ones if no service runs") {
  for (const std::string prefix : {"192.168.0.", "100.100.0.", "FD00::"}) {
    const std::string hosts = "m " + prefix + "1\nv " + prefix + "2\nw " + prefix + "3\n";
    const Run run = Machines(prefix).bootstrap(kWithoutAddresses + kServices, hosts);
    CHECK_MESSAGE(run.code == 0, run.output);
  }
  CHECK(Machines().bootstrap(kWithoutAddresses, kPublicHosts).code == 0);
}

TEST_CASE("an allow comment with a reason lets bootstrap.sh use public addresses, and lint does not call it unused") {
  const std::string spec = kWithoutAddresses + kServices + "# swarmplan: allow overlay-unencrypted";
  CHECK(Machines().bootstrap(spec + "\n", kPublicHosts).code == 1);
  CHECK(Machines().bootstrap(spec + " because all use TLS\n", kPublicHosts).code == 0);
  CHECK(only(judge_spec(spec + " because all use TLS\n"), "allow-unused").empty());
}

TEST_CASE("with tunnels, the nodes join inside them whatever --hosts says") {
  const Machines machines;
  const Run run = machines.bootstrap(kWithTunnels + kServices, kPublicHosts);
  REQUIRE_MESSAGE(run.code == 0, run.output);
  CHECK(machines.swarm.of_node("m", "address") == "10.99.0.1");
  CHECK(machines.swarm.of_node("w", "address") == "10.99.0.2");
  CHECK(machines.bootstrap(kWithTunnels + kServices, kPublicHosts).code == 0);
}

TEST_CASE("bootstrap.sh refuses members that joined before the tunnels were planned") {
  const Machines machines;
  REQUIRE(machines.bootstrap(kWithoutAddresses, kPublicHosts).code == 0);
  const Run run = machines.bootstrap(kWithTunnels + kServices, "");
  CHECK(run.code == 1);
  CHECK(contains(run.output, "w: joined with the address 198.51.100.3, so its traffic bypasses the tunnels"));
}

}  // namespace
}  // namespace planner::test::plain_text_test
