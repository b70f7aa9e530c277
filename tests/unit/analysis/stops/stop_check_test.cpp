// What services ask of the nodes that go on: against the scheduler's own placements, and the largest stop against every
// subset.
#include "planner/analysis/stops/stop_check.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <random>

#include "planner/analysis/failure/swarm_layout.hpp"
#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/analysis/stops/maintenance.hpp"
#include "planner/analysis/stops/stop_candidates.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::stop_check_test {
namespace {

struct Judged {
  model::Cluster cluster;
  stackfile::Stack stack;

  explicit Judged(const std::string& text) {
    layout::Reading reading = read_with_services(text, "spec.toml");
    REQUIRE(reading.cluster.has_value());
    cluster = std::move(*reading.cluster);
    stack = stackfile::make_stack(cluster);
  }
  migration::Side side() const { return {"spec.toml", cluster, stack}; }
  failure::Failure fail(const std::vector<std::string>& names) const {
    failure::FailureReading reading = failure::read_failure(cluster.topology, {names, {}, {}});
    REQUIRE(reading.errors.empty());
    return reading.failure;
  }
  stops::Maintenance most(const std::string& level, const std::vector<std::string>& failed = {}) const {
    const failure::Failure failure = fail(failed);
    const stops::StopCheck check(side(), failure);
    return stops::largest_stop(cluster, failure, level, stops::kMaintenanceSteps, &check);
  }
  stops::StopJudged judge(const std::vector<std::string>& names) const {
    const failure::Failure failure = fail(names);
    return stops::judge_stop(cluster, failure, stops::StopCheck(side()).outlook_of({.failure = &failure}));
  }
};

constexpr const char* kZones =
    "[defaults]\nworkers = { cpus = 4, memory = \"8GB\" }\n"
    "[fra]\na = { managers = 1, loadbalancer = 1, workers = 2 }\nb = { managers = 1, loadbalancer = 1, workers = 3 }\n"
    "c = { managers = 1, workers = 2 }\n";

std::string web(const std::string& lines) { return "[services.web]\nimage = \"x:1\"\n" + lines + "\n"; }

}  // namespace

TEST_CASE("a set that may be stopped leaves a task running wherever the scheduler put them") {
  std::mt19937 random(7);
  int kept = 0, interrupted = 0;
  for (int replicas = 2; replicas <= 9; ++replicas) {
    const Judged judged(kZones + web("replicas = " + std::to_string(replicas)));
    const failure::Failure none = judged.fail({});
    const failure::Simulation simulation = failure::simulate_failure(judged.cluster, {}, none);
    const failure::SwarmLayout swarm = failure::swarm_layout(judged.cluster, judged.stack, none, simulation);
    const stops::StopCheck check(judged.side());
    for (int round = 0; round < test::cases(40); ++round) {
      failure::Failure stopped = none;
      std::map<std::string, bool> is_stopped;
      for (const model::NodeIndex node : stopped.down.indices()) {
        stopped.down[node] = random() % 3 != 0;
        is_stopped[judged.cluster.topology.nodes[node].id] = stopped.down[node];
      }
      bool some_dark = false;
      for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        placement::State state = placement::start(swarm.layout, seed);
        const placement::ServiceIndex web;
        placement::create_service(state, web);
        int running = 0;
        for (const placement::NodeIndex node : state.nodes.indices())
          if (!is_stopped.at(*swarm.layout.nodes[node].attributes.host_name))
            running += state.services[web].on_node[node];
        some_dark = some_dark || running == 0;
      }
      const bool shown = !check.outlook_of({.failure = &stopped}).interrupted().empty();
      if (some_dark) CHECK(shown);
      ++(shown ? interrupted : kept);
    }
  }
  CHECK(kept > 20);
  CHECK(interrupted > 20);
}

TEST_CASE("the largest stop with services equals every subset of the nodes") {
  for (const std::string& service :
       {web("replicas = 4\nreserve = { cpus = 1 }"), web("replicas = 9\nreserve = { cpus = 2 }"),
        web("replicas = 1\nwhere = \"node.hostname == fra-b-worker-1\""), web("global = true"),
        web("replicas = 3\non = [\"loadbalancer\"]")}) {
    for (const std::string& goals :
         {std::string(), std::string("[goals]\nsurvive = { zone = 1 }\ncapacity = { zone = 1 }\n")}) {
      CAPTURE(service);
      CAPTURE(goals);
      const Judged judged(goals + kZones + service);
      const auto nodes = judged.cluster.topology.nodes.size();
      const failure::Failure none = judged.fail({});
      const stops::StopCheck check(judged.side());
      const stops::StopCandidates candidates(check);
      int most = 0;
      for (unsigned set = 0; set < 1u << nodes; ++set) {
        capacity::Stopped stopped = stops::without_tasks(none);
        int managers = 0, size = 0;
        for (const model::NodeIndex node : stopped.nodes.indices())
          if ((set >> node.value() & 1) != 0) {
            stopped.nodes[node] = true;
            ++size;
            managers += model::role_of(judged.cluster.topology, node) == model::Role::manager ? 1 : 0;
          }
        if (size <= most || managers > (goals.empty() ? 1 : 0)) continue;  // three managers: one may be away, or none
        if (candidates.may_stop(stopped, true)) most = size;
      }
      const stops::Maintenance found = judged.most("node");
      CHECK(found.with_goals.largest == most);
      CHECK(found.with_goals.at_most == most);
      CHECK(found.with_goals.set.size() + found.with_goals.others.size() == at(most));
    }
  }
}

TEST_CASE("goals that are missed already are named, and the answer goes on without them") {
  const Judged judged("[goals]\nsurvive = { zone = 2 }\ncapacity = { zone = 2 }\n" + std::string(kZones) +
                      web("replicas = 10\nreserve = { cpus = 2 }"));
  const stops::Maintenance found = judged.most("node");
  CHECK(found.missed == std::vector<std::string>{"survive.zone", "capacity.zone"});
  CHECK(found.with_goals.set.size() == 1);
  CHECK(found.with_goals.largest == 4);  // a manager, a load balancer, two of seven workers: five hold ten tasks
}

TEST_CASE("a given set: what stopping it breaks") {
  const Judged judged("[goals]\nsurvive = { zone = 1 }\ncapacity = { zone = 1 }\n" + std::string(kZones) +
                      web("replicas = 6\nreserve = { cpus = 1 }"));
  CHECK(judged.judge({"fra-b-worker-1"}).allowed());
  CHECK(judged.judge({"fra-a-manager-1"}).goals == std::vector<std::string>{"survive.zone"});
  CHECK_FALSE(judged.judge({"fra-a-manager-1", "fra-b-manager-1"}).quorum);
  CHECK(judged.judge({"fra:loadbalancer"}).outlook.ingress() != nullptr);
  const stops::StopJudged all = judged.judge({"fra:worker"});
  CHECK(all.outlook.has(stops::HarmKind::no_room));
  CHECK(all.outlook.interrupted() == std::vector<std::string>{"web"});
  CHECK(all.goals == std::vector<std::string>{"capacity.zone"});
}

}  // namespace planner::test::stop_check_test
