#include <doctest/doctest.h>

#include <algorithm>
#include <array>

#include "planner/output/scripts/script_files.hpp"
#include "tests/support/layout.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/repository.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::bootstrap_script_test {
namespace {

using test::FakeSwarm;
using test::Run;

const std::string kOn = "SWARMPLAN_ON=" + repository("tests/support/fake_docker/on");

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string bootstrap_of(const model::Cluster& cluster) {
  report::Report report;
  report.facts.cluster = cluster;
  return scripts::emit_bootstrap_script(report);
}

std::string address_of(int node) { return "192.0.2." + std::to_string(node + 1); }

model::Cluster with_addresses(model::Cluster cluster) {
  cluster.network.address_pools = {"10.0.0.0/8"};
  int count = 0;
  for (model::Node& node : cluster.topology.nodes) node.address = address_of(count++);
  return cluster;
}

model::Cluster small() { return with_addresses(test::layout({{"north.a", 1, 0, 2}, {"north.b", 2, 1, 0}})); }

void add_engines(FakeSwarm& swarm, const model::Cluster& cluster) {
  int count = 0;
  for (const model::Node& node : cluster.topology.nodes) swarm.add_engine(address_of(count++), node.id);
}

/// Line numbers of the calls that contain `part`.
std::vector<int> lines_with(const std::string& text, const std::string& part) {
  std::vector<int> found;
  int line = 0;
  std::size_t start = 0;
  for (std::size_t end = text.find('\n'); end != std::string::npos; end = text.find('\n', start)) {
    if (has(text.substr(start, end - start), part)) found.push_back(line);
    start = end + 1;
    ++line;
  }
  return found;
}

}  // namespace

TEST_CASE("with tunnels, ssh goes to the public addresses: those of the plan are inside") {
  model::Cluster cluster = small();
  cluster.network.wireguard_port = 51820;
  FakeSwarm swarm;
  int count = 0;
  for (model::Node& node : cluster.topology.nodes) {
    node.public_address = "198.51.100." + std::to_string(++count);
    swarm.add_engine(node.public_address, node.id);
  }
  const std::string script = bootstrap_of(cluster);
  CHECK(test::shellcheck(script) == "");
  const Run run = swarm.run(script, "--dry-run", kOn);
  CHECK_MESSAGE(run.code == 0, run.output);
  CHECK(has(run.output, "would init north-a-manager-1"));
  cluster.topology.nodes.back().public_address.clear();
  const std::string& behind_nat = cluster.topology.nodes.back().id;
  CHECK(has(bootstrap_of(cluster), " " + behind_nat + "=" + behind_nat + "\n"));
}

TEST_CASE("bootstrap.sh creates the documents' layout, and a second run changes nothing") {
  const model::Cluster cluster = with_addresses(test::documents_layout(2));
  const std::string script = bootstrap_of(cluster);
  CHECK(test::shellcheck(script) == "");
  FakeSwarm swarm;
  add_engines(swarm, cluster);
  const Run first = swarm.run(script, "", kOn);
  REQUIRE_MESSAGE(first.code == 0, first.output);
  CHECK(has(first.output, "[1/74] look at 36 machines\n  8 of 36 machines asked, 0 did not answer\n"));
  CHECK(has(first.output, "[2/74] init us-west-az-1-manager-1\n[3/74] join us-west-az-3-m"));
  CHECK(has(first.output, "[74/74] eu-south-az-3-worker-2: set its labels, and availability to active\n"));
  for (const model::Node& node : cluster.topology.nodes) {
    const model::Pool& pool = cluster.topology.pools[node.pool];
    CHECK(swarm.of_node(node.id, "availability") == (pool.role == model::Role::manager ? "Drain" : "Active"));
    CHECK(swarm.of_node(node.id, "manager").empty() == (pool.role != model::Role::manager));
    CHECK(swarm.of_node(node.id, "labels/zone") == cluster.topology.places[pool.place].id);
    CHECK(swarm.of_node(node.id, "address") == node.address);
  }
  const std::string calls = swarm.read("calls");
  CHECK(lines_with(calls, "swarm init").size() == 1);
  CHECK(lines_with(calls, "swarm join --token").size() == 35);
  for (const int line : lines_with(calls, "swarm join --token"))
    CHECK(std::ranges::count(lines_with(calls, "--availability drain"), line) == 1);
  CHECK(lines_with(calls, "swarm join --token").back() < lines_with(calls, "--label-add").front());
  CHECK(std::ranges::includes(lines_with(calls, "--label-add"), lines_with(calls, "--availability active")));
  CHECK(lines_with(calls, "SWMTKN-manager").back() < lines_with(calls, "SWMTKN-worker").front());

  const auto before = swarm.state();
  swarm.write("calls", "");
  const Run second = swarm.run(script, "", kOn);
  CHECK(second.code == 0);
  CHECK(has(second.output, "[2/74] us-west-az-1-manager-1 is a member already"));
  CHECK(has(second.output, "36 of 36 nodes were set up before"));
  CHECK(swarm.state() == before);
  CHECK(swarm.calls("update") + swarm.calls("join") + swarm.calls("init") == 0);
  CHECK(!has(second.output, "note:"));
}

TEST_CASE("where less than 1500 bytes pass, the ingress network is made anew before a second machine joins" *
          doctest::skip(test::only_sample())) {
  model::Cluster cluster = small();
  cluster.network.mtu = 1450;
  const std::string script = bootstrap_of(cluster);
  CHECK(test::shellcheck(script) == "");
  FakeSwarm swarm;
  add_engines(swarm, cluster);
  CHECK(
      has(swarm.run(script, "--dry-run", kOn).output, "would replace the ingress network by one with an MTU of 1450"));
  const Run first = swarm.run(script, "", kOn);
  REQUIRE_MESSAGE(first.code == 0, first.output);
  CHECK(has(first.output, "[3/15] replace the ingress network by one with an MTU of 1450\n"));
  CHECK(has(first.output, "[15/15]"));
  CHECK(swarm.read("ingress") == "1450");
  CHECK(lines_with(swarm.read("calls"), "network create").back() <
        lines_with(swarm.read("calls"), "swarm join --token").front());
  CHECK(has(swarm.run(script, "", kOn).output, "the ingress network has an MTU of 1450 already"));
  swarm.write("ingress", "");
  swarm.write("published", "");
  const Run used = swarm.run(script, "", kOn);
  CHECK(used.code == 0);
  CHECK(has(used.output, "note: the ingress network was not replaced"));
  CHECK(swarm.read("ingress") == "");
}

TEST_CASE("tokens are passed only through standard input") {
  FakeSwarm swarm;
  add_engines(swarm, small());
  const Run run = swarm.run(bootstrap_of(small()), "", kOn);
  REQUIRE(run.code == 0);
  CHECK(!has(run.output, "SWMTKN"));
  CHECK(!has(swarm.read("sent"), "SWMTKN"));
  CHECK(swarm.calls("SWMTKN") == 5);
  FakeSwarm traced;
  add_engines(traced, small());
  traced.write("traced", bootstrap_of(small()));
  const Run trace = traced.run("exec bash -x ./traced", "", kOn);
  CHECK(trace.code == 0);
  CHECK(!has(trace.output, "SWMTKN"));
}

TEST_CASE("over ssh, hostile label values arrive byte for byte") {
  model::Cluster cluster = small();
  cluster.name = "x\ntouch broken";
  const model::Labels labels = {{"disk", "it's $HOME $(touch broken) `touch broken` \"x\""},
                                {"end", "a\\"},
                                {"grammar", "$ * ( ) ? [ ] \\ | ^ + & !x"},
                                {"lines", "a\nb\n"},
                                {"quote", "'; touch broken; '"}};
  for (model::Pool& pool : cluster.topology.pools) pool.labels = labels;
  const std::string script = bootstrap_of(cluster);
  CHECK(test::shellcheck(script) == "");
  FakeSwarm swarm;
  add_engines(swarm, cluster);
  const Run run = swarm.run(script);
  REQUIRE_MESSAGE(run.code == 0, run.output);
  for (const model::Node& node : cluster.topology.nodes)
    for (const auto& [key, value] : labels) CHECK(swarm.of_node(node.id, "labels/" + key) == value);
  CHECK(swarm.run("test ! -e broken").code == 0);
  CHECK(!has(swarm.read("sent"), "SWMTKN"));
}

TEST_CASE("the script waits for each manager before the next one joins") {
  FakeSwarm swarm;
  add_engines(swarm, small());
  swarm.write("slow", "2");
  REQUIRE(swarm.run(bootstrap_of(small()), "", kOn).code == 0);
  const std::string calls = swarm.read("calls");
  const std::vector<int> joins = lines_with(calls, "SWMTKN-manager");
  REQUIRE(joins.size() == 2);
  int listings = 0;
  for (const int line : lines_with(calls, "node ls")) listings += line > joins[0] && line < joins[1] ? 1 : 0;
  CHECK(listings == 4);
}

TEST_CASE("a wait times out, and the script reports what it waited for") {
  std::string script = bootstrap_of(small());
  const std::size_t limit = script.find("wait_until 120 \"$1 to be a reachable");
  REQUIRE(limit != std::string::npos);
  script.replace(limit, 14, "wait_until 1");
  FakeSwarm swarm;
  add_engines(swarm, small());
  swarm.write("slow", "1000000");
  const Run run = swarm.run(script, "", kOn);
  CHECK(run.code == 1);
  CHECK(has(run.output, "timed out waiting for north-b-manager-1 to be a reachable manager"));
  CHECK(has(run.output, "stopped in step 3 of 14"));
}

TEST_CASE("bootstrap.sh --dry-run changes nothing, before and after a real run") {
  FakeSwarm swarm;
  add_engines(swarm, small());
  auto before = swarm.state();
  const Run bare = swarm.run(bootstrap_of(small()), "--dry-run", kOn);
  CHECK_MESSAGE(bare.code == 0, bare.output);
  CHECK(has(bare.output, "[2/14] would init north-a-manager-1\n[3/14] would join north-b-manager-1\n"));
  CHECK(has(bare.output, "north-a-worker-1: would set its labels, and availability to active"));
  CHECK(swarm.state() == before);
  REQUIRE(swarm.run(bootstrap_of(small()), "", kOn).code == 0);
  const std::string gone = "nodes/" + swarm.id_of("north-a-worker-2") + "/labels/zone";
  swarm.write(gone, "elsewhere");
  before = swarm.state();
  const Run made = swarm.run(bootstrap_of(small()), "--dry-run", kOn);
  CHECK(made.code == 0);
  CHECK(has(made.output, "north-a-worker-2 keeps its labels and its availability"));
  CHECK(swarm.state() == before);
}

TEST_CASE("after a failure at any step, a second run completes the Swarm") {
  const std::string script = bootstrap_of(small());
  FakeSwarm whole;
  add_engines(whole, small());
  REQUIRE(whole.run(script, "", kOn).code == 0);
  for (const std::string& step :
       test::sample_of({"*swarm init*", "*swarm join-token*manager", "192.0.2.4 swarm join*", "192.0.2.5 swarm join*",
                        "*swarm join-token*worker", "192.0.2.3 swarm join*", "*node update*id000", "*node update*id003",
                        "*node update*id004"})) {
    CAPTURE(step);
    FakeSwarm swarm;
    add_engines(swarm, small());
    swarm.write("fail", step);
    swarm.write("fail_times", "1");
    const Run broken = swarm.run(script, "", kOn);
    CHECK(broken.code == 1);
    CHECK(has(broken.output, "it failed"));
    CHECK(has(broken.output, "fix the cause and run it again"));
    const Run again = swarm.run(script, "", kOn);
    CHECK_MESSAGE(again.code == 0, again.output);
    CHECK(swarm.state() == whole.state());
    CHECK(swarm.calls("swarm init") <= 2);
  }
}

TEST_CASE("bootstrap.sh does not change a node that was set up before") {
  FakeSwarm swarm;
  add_engines(swarm, small());
  swarm.write("fail", "*node update*id003");
  swarm.write("fail_times", "1");
  REQUIRE(swarm.run(bootstrap_of(small()), "", kOn).code == 1);
  swarm.write("nodes/id000/availability", "Active");
  swarm.write("nodes/id001/labels/zone", "elsewhere");
  swarm.write("nodes/id003/tasks", "task1\n");
  swarm.write("nodes/id004/availability", "Pause");
  swarm.write("nodes/id005/labels/own", "yes");
  const auto before = swarm.state();
  const Run run = swarm.run(bootstrap_of(small()), "", kOn);
  CHECK_MESSAGE(run.code == 0, run.output);
  CHECK(has(run.output, "run labels.sh.\nTo change their availability, run swarmplan migrate --apply."));
  CHECK(swarm.state() == before);
}

TEST_CASE("a new node does not get a label that may pin data while another node has it") {
  const auto spec_with = [](const std::string& workers, const std::string& labelled, const std::string& more) {
    return cli::test::run({"bootstrap", "-"}, "[cluster.labels]\n'db=true' = [" + labelled +
                                                  "]\n[fra.a]\nmanagers = { count = 1, address = ['192.168.0.1'] }\n"
                                                  "workers = " +
                                                  workers + "\n" + more)
        .out;
  };
  const std::string old = "'fra-a-worker-1'", fresh = "'fra-a-worker-2'";
  const std::string db = "[services.db]\nimage = 'db:1'\nvolumes = ['data:/data']\nwhere = 'node.labels.db == true'\n";
  for (const auto& [labelled, services, value] : std::vector<std::array<std::string, 3>>{
           {fresh, "", ""}, {old + ", " + fresh, db, ""}, {old + ", " + fresh, "", "true"}}) {
    FakeSwarm swarm;
    swarm.add_engine("192.168.0.1", "fra-a-manager-1");
    for (const char* name : {"fra-a-worker-1", "fra-a-worker-2"}) swarm.add_engine(name, name);
    REQUIRE(swarm.run(spec_with("1", old, services), "", kOn).code == 0);
    const Run run = swarm.run(spec_with("2", labelled, services), "", kOn);
    CHECK(run.code == 0);
    CHECK(swarm.of_node("fra-a-worker-1", "labels/db") == "true");
    CHECK(swarm.of_node("fra-a-worker-2", "labels/db") == value);
    CHECK(swarm.of_node("fra-a-worker-2", "labels/zone") == "fra.a");
    CHECK(has(run.output, "does not get the label db=true, because fra-a-worker-1 has it") == value.empty());
  }
}

TEST_CASE("the spec's heartbeat is passed to docker swarm init") {
  model::Cluster cluster = small();
  cluster.network.dispatcher_heartbeat = model::StatedTime{7.5, {}};
  CHECK(has(bootstrap_of(cluster), "\ninit_options=(--dispatcher-heartbeat 7500ms)\n"));
}

TEST_CASE("the options of docker swarm init follow the spec") {
  model::Cluster cluster = small();
  CHECK(has(bootstrap_of(cluster), "\ninit_options=()\n"));
  cluster.network.data_path_port = 7789;
  CHECK(has(bootstrap_of(cluster), "\ninit_options=(--data-path-port 7789)\n"));
  cluster.autolock = true;
  CHECK(has(bootstrap_of(cluster), "\ninit_options=(--data-path-port 7789 --autolock)\n"));
  cluster.autolock = false;
  cluster.network.mask = 26;
  CHECK(has(bootstrap_of(cluster),
            "\ninit_options=(--default-addr-pool 10.0.0.0/8 --default-addr-pool-mask-length 26 "
            "--data-path-port 7789)\n"));
  cluster.network = {};
  cluster.network.address_pools = {"172.16.0.0/12", "100.64.0.0/10"};
  cluster.network.address_pool_is_swarms_default = false;
  CHECK(has(bootstrap_of(cluster),
            "\ninit_options=(--default-addr-pool 172.16.0.0/12 --default-addr-pool 100.64.0.0/10)\n"));
  FakeSwarm swarm;
  add_engines(swarm, cluster);
  REQUIRE(swarm.run(bootstrap_of(cluster), "", kOn).code == 0);
  swarm.write("network", "[] /24 4789\n");
  const Run again = swarm.run(bootstrap_of(cluster), "", kOn);
  CHECK(has(again.output,
            "mask and data path port [10.0.0.0/8] /24 4789; the plan says [172.16.0.0/12 100.64.0.0/10] /24 4789"));
}

TEST_CASE("IPv6 addresses are written as Docker expects them") {
  model::Cluster cluster = test::layout({{"north.a", 1, 0, 1}});
  cluster.network.address_pools = {"10.0.0.0/8"};
  cluster.topology.nodes[model::NodeIndex(0)].address = "2001:db8::1";
  FakeSwarm swarm;
  swarm.add_engine("2001:db8::1", "north-a-manager-1");
  swarm.add_engine("north-a-worker-1", "north-a-worker-1");
  const Run run = swarm.run(bootstrap_of(cluster), "", kOn);
  CHECK_FALSE(has(swarm.read("calls"), "2001:db8::1:2377"));
  CHECK(has(swarm.read("sent"), "--advertise-addr 2001:db8::1"));
  CHECK(has(swarm.read("sent"), "sh --availability drain \\[2001:db8::1\\]:2377"));
  CHECK(run.code == 0);
}

TEST_CASE("autoscaled pools and nodes outside the Swarm do not join") {
  model::Cluster cluster = small();
  for (model::Pool& pool : cluster.topology.pools) pool.in_swarm = pool.role != model::Role::loadbalancer;
  model::Pool pool = cluster.topology.pools[model::PoolIndex(1)];
  pool.scaling = model::Scaling{0, 9};
  pool.match = "198.51.100.0/24";
  pool.labels = {{"burst", "yes"}};
  pool.node_count = pool.count = 0;
  cluster.topology.pools.push_back(pool);
  FakeSwarm swarm;
  add_engines(swarm, cluster);
  const Run run = swarm.run(bootstrap_of(cluster), "", kOn);
  CHECK_MESSAGE(run.code == 0, run.output);
  CHECK(swarm.id_of("north-b-loadbalancer-1").empty());
  CHECK(has(run.output, "north.a workers: these nodes are autoscaled and were not joined"));
  CHECK(has(run.output, "then labels.sh, which identifies them by 198.51.100.0/24; then"));
}

}  // namespace planner::test::bootstrap_script_test
