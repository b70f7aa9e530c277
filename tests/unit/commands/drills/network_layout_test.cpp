// What a rehearsal of the network boots and predicts.
#include "planner/commands/drills/network_layout.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/commands/pipeline/rehearse_network.hpp"

namespace planner::test::network_layout_test {
namespace {

const std::string spec = R"([fra]
a = { managers = 1, loadbalancer = 2, workers = 5 }
b = { loadbalancer = 1, workers = 5 }
[iad]
endpoint = "lb.iad.example"
a = { managers = 1, workers = 5 }
[pop.lis]
kind = "edge"
home = ["fra", "iad"]
a = { loadbalancer = 2, services = 2 }
[services.web]
image = "web:7"
replicas = 2
ports = ["8080:80"]
)";

pipeline::PlannedNetworkRehearsal planned(const std::string& text, pipeline::RehearsalQuestion question = {}) {
  return pipeline::plan_network_rehearsal(text, "network.toml", question);
}

std::vector<std::string> machines(const drills::NetworkPlan& plan, bool drills::NetworkMachine::*what) {
  std::vector<std::string> names;
  for (const drills::NetworkMachine& machine : plan.machines)
    if (machine.*what) names.push_back(machine.name);
  return names;
}

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("one load balancer of each zone answers for its region, also a managed one; those of edges run HAProxy") {
  const drills::NetworkPlan plan = planned(spec).plan;
  CHECK(machines(plan, &drills::NetworkMachine::answers) ==
        std::vector<std::string>{"fra-a-loadbalancer-1", "fra-b-loadbalancer-1", "iad"});
  CHECK(machines(plan, &drills::NetworkMachine::balances) == std::vector<std::string>{"pop-lis-a-loadbalancer-1"});
  CHECK(plan.port == 8080);
  CHECK(plan.wireguard.empty());
  CHECK(contains(plan.haproxy, "publish 8080 tcp"));
  REQUIRE(plan.edges.size() == 1);
  CHECK(plan.edges[0].home == "fra");
}

TEST_CASE("each home is lost in turn, else what was asked") {
  const drills::NetworkPlan plan = planned(spec).plan;
  REQUIRE(plan.drills.size() == 2);
  CHECK(plan.drills[0].title == "fra fails");
  CHECK(plan.drills[0].answers == std::vector<std::optional<std::string>>{"iad"});
  CHECK(plan.drills[0].down.size() == 3);
  CHECK(plan.drills[1].answers == std::vector<std::optional<std::string>>{"fra"});
  const drills::NetworkPlan asked = planned(spec, {{"fra,iad", "pop.lis"}, {}, {}, {}, {}, {}, {}}).plan;
  REQUIRE(asked.drills.size() == 2);
  CHECK(asked.drills[0].answers == std::vector<std::optional<std::string>>{""});
  CHECK(asked.drills[1].answers == std::vector<std::optional<std::string>>{std::nullopt});
}

TEST_CASE("the first machines are the nodes of the Swarm, wherever the spec has its edges") {
  const drills::NetworkPlan plan =
      planned("[alps.zrh]\nkind = \"edge\"\nhome = [\"fra\"]\na = { loadbalancer = 1 }\n" + spec).plan;
  REQUIRE(plan.swarm.engines.size() == 4);
  for (const drills::EngineIndex engine : plan.swarm.engines.indices()) {
    CHECK(plan.swarm.engines[engine].name == plan.machines[machine_of(engine)].name);
    CHECK(plan.swarm.engines[engine].address == plan.machines[machine_of(engine)].address);
  }
  CHECK(plan.machines[plan.edges[0].balancer].name == "alps-zrh-a-loadbalancer-1");
  CHECK(contains(plan.swarm.bootstrap, "fra-a-manager-1=198.18.0."));
}

TEST_CASE("a decentralized plan has no engines") {
  const drills::NetworkPlan plan =
      planned(
          "[fra]\na = { loadbalancer = 1, services = 2 }\n[pop.lis]\nkind = \"edge\"\nhome = [\"fra\"]\n"
          "a = { loadbalancer = 1 }\n[services.web]\nimage = \"web:7\"\nglobal = true\nports = [\"80:80\"]\n")
          .plan;
  CHECK(plan.swarm.engines.empty());
  CHECK(machines(plan, &drills::NetworkMachine::answers) == std::vector<std::string>{"fra-a-service-1"});
}

TEST_CASE("with tunnels the relays are booted too, and machines have an address outside") {
  const drills::NetworkPlan plan = planned("[network]\nwireguard_port = 51820\n" + spec).plan;
  CHECK(contains(plan.wireguard, "way pop.lis fra"));
  CHECK(plan.machines.front().address != plan.machines.front().cable);
}

TEST_CASE("what cannot be rehearsed is refused") {
  CHECK(planned("[fra]\na = { managers = 1 }\n")
            .errors.front()
            .what.ends_with("no network between edges and their homes"));
  CHECK(planned(spec, {{}, {}, {}, {"fra:iad"}, {}, {}, {}}).errors.front().asked == model::Asking::cut);
  CHECK(planned(spec, {{"rome"}, {}, {}, {}, {}, {}, {}}).errors.size() == 1);
  CHECK(planned(spec, {{}, {}, {}, {}, {"galaxy"}, {}, {}}).errors.size() == 1);
  CHECK_FALSE(planned("[fra").valid);
}

TEST_CASE("the result in each format") {
  const drills::NetworkPlan plan = planned(spec).plan;
  drills::NetworkSeen seen{0, 2.5, {{{{"iad", 6.2}}, 4.0}, {{{"", 0.0}}, 1.0}}, ""};
  CHECK(drills::count_differing(plan, seen) == 1);
  const std::string text = pipeline::print_network_rehearsal(plan, seen, "text");
  CHECK(contains(text, "NOT AS PREDICTED: 1 of 2 drills."));
  CHECK(contains(text, "nobody answered the clients of pop.lis"));
  const auto json = nlohmann::json::parse(pipeline::print_network_rehearsal(plan, seen, "json"));
  CHECK(json["network_drills"][0]["edges"][0]["observed"] == "iad");
  CHECK(json["network_drills"][1]["right"] == false);
  CHECK(contains(pipeline::print_network_rehearsal(plan, seen, "junit"), "tests=\"2\" failures=\"1\" errors=\"0\""));
  seen.drills[1].edges[0] = {"fra", 0.0};
  CHECK(drills::count_differing(plan, seen) == 0);
  seen.drills[0].edges[0].after = 40;
  CHECK(drills::count_differing(plan, seen) == 1);
  seen.drills.pop_back();
  CHECK(contains(pipeline::print_network_rehearsal(plan, seen, "text"), "was not tried"));
}

}  // namespace planner::test::network_layout_test
