// Tests the forced updates of --apply, with programs that begin to serve 10 seconds after their start.
#include "tests/unit/cli/applying/situation.hpp"

namespace cli::swarm_model {
namespace {

const std::vector<Node> kTwoWorkers = nodes("a1* b1* c1* a2 b2");
const Words kRebootWithUpdates = with(kReboot, {"--allow=update:shop_web"});

Service slow_web(int replicas, bool health) {
  Service service = web(replicas);
  service.spread = replicas > 1;
  service.health = health;
  service.warm_up = 10;
  if (replicas == 1) service.policy = {1, "start-first", "rollback"};
  return service;
}

}  // namespace

TEST_CASE("a forced update keeps a replica, and the service gets its own policy back") {
  Service service = web();
  service.spread = true;
  service.policy = {2, "start-first", "rollback"};
  Situation lab(kTwoWorkers, {service});
  lab.kill_after("force shop_web", kRebootWithUpdates);
  CHECK(lab.swarm.service("shop_web").labels == Labels{{"swarmplan.policy", "2 start-first rollback"}});
  lab.expect(0, kRebootWithUpdates);
  CHECK(lab.swarm.service("shop_web").policy == service.policy);
  CHECK(lab.swarm.service("shop_web").labels.empty());
  CHECK(lab.swarm.running_on(lab.swarm.service("shop_web")) == Words{"a2", "b2"});
}

TEST_CASE("no update is forced without a health check or a delay") {
  Situation lab(kTwoWorkers, {slow_web(2, false)});
  lab.expect(1, kReboot, "--allow update:shop_web");
  CHECK(lab.changed("force").empty());
  lab.swarm.service("shop_web").warm_up = 40;
  lab.accepted_harm = {"gap shop_web"};
  lab.expect(0, kRebootWithUpdates);
}

TEST_CASE("a health check or a delay is enough for a forced update") {
  Service service = slow_web(2, true);
  SUBCASE("a health check") {}
  SUBCASE("a delay") {
    service.health = false;
    service.delay = 15;
  }
  Situation lab(kTwoWorkers, {service});
  lab.expect(0, kReboot);
  CHECK_FALSE(lab.changed("force").empty());
}

TEST_CASE("a health check that is removed during the run does not count") {
  Situation lab(kTwoWorkers, {slow_web(2, true)});
  lab.after_change = [&](const std::string&) { return lab.swarm.service("shop_web").health = false; };
  lab.expect(1, kReboot, "--allow update:shop_web");
}

TEST_CASE("a batch that has come to hold all replicas is taken apart") {
  Service service = web();
  service.spread = true;
  Situation lab(nodes("a1* b1* c1* a2 a3 b2 c2"), {service});
  lab.after_change = [&](const std::string& change) {
    if (change == "reboot a1") lab.swarm.tasks.back().node = &lab.swarm.node("a3");
    return false;
  };
  lab.expect(0, kReboot, "a2, a3 (eu.a)");
  CHECK(lab.changed("force").empty());
}

TEST_CASE("one replica that starts first moves without a gap") {
  Situation lab(kTwoWorkers, {slow_web(1, true)});
  lab.kill_after("force shop_web", kReboot);
  lab.expect(0, kReboot);
  CHECK(lab.changed("force") == "shop_web shop_web");
  CHECK(lab.swarm.service("shop_web").policy == slow_web(1, true).policy);
}

TEST_CASE("consent to an interruption drains without a move") {
  Situation lab(kTwoWorkers, {slow_web(1, true)});
  lab.accepted_harm = {"replica shop_web", "gap shop_web"};
  lab.expect(0, with(kReboot, {"--allow=shop_web"}));
  CHECK(lab.changed("force").empty());
}

TEST_CASE("no update is forced if no other node can take the task") {
  Situation lab(kTwoWorkers, {slow_web(1, true)});
  lab.set_availability("b2", "drain");
  lab.expect(1, kReboot, "shop_web has no running replica outside a2, so it would be interrupted");
  CHECK(lab.changed("force").empty());
}

TEST_CASE("migrate moves a single replica too") {
  Situation lab(kTwoWorkers, {slow_web(1, true)});
  lab.write("cluster.toml", spec_of(nodes("a1* b1* c1* b2")));
  lab.expect(0, {"migrate"}, "moves it without a gap");
  CHECK(lab.changed("remove") == "a2");
}

TEST_CASE("a delay does not protect one replica") {
  Service service = slow_web(1, false);
  service.delay = 30;
  Situation lab(kTwoWorkers, {service});
  lab.expect(1, kReboot, "it has no health check");
  lab.accepted_harm = {"gap shop_web"};
  lab.expect(0, kRebootWithUpdates);
}

TEST_CASE("an update that makes progress outlasts the timeout") {
  Service service = slow_web(4, true);
  SUBCASE("slow tasks") { service.warm_up = 40; }
  SUBCASE("a long delay") {
    service.replicas = 2;
    service.delay = 90;
  }
  Situation lab(kTwoWorkers, {service});
  lab.expect(0, kReboot);
  CHECK_FALSE(lab.changed("force").empty());
}

TEST_CASE("an update that hangs times out, and is not begun again") {
  Situation lab(kTwoWorkers, {slow_web(4, true)});
  lab.swarm.service("shop_web").next_at = kNever;
  lab.expect(1, kReboot, "waited 60 seconds for the update of shop_web");
  lab.swarm.service("shop_web").next_at = 0;
  lab.kill_after("drain b2", kReboot);
  CHECK(lab.changed("force") == "shop_web");
}

}  // namespace cli::swarm_model
