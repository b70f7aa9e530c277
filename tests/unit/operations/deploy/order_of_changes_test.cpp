// What a deploy frees counts only from the moment at which it is free, and what it asks and shows meanwhile.
#include "planner/operations/deploy/change_list.hpp"
#include "planner/operations/deploy/task_log.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test {

TEST_CASE_FIXTURE(DeployCase, "a later stack frees no room for an earlier one") {
  constexpr std::int64_t kGibibyte = std::int64_t{1} << 30;
  node("n1")["Description"]["Resources"] = {{"MemoryBytes", 8 * kGibibyte}};
  const auto sized = [&](const std::string& stack, int size) {
    return Service(stack + "_web", "web:1").on("n1").task("Resources/Reservations/MemoryBytes", size * kGibibyte);
  };
  start(sized("a", 2));
  start(sized("b", 5));
  SUBCASE("the stack that grows comes first") {
    ask({sized("a", 5)});
    ask({sized("b", 2)});
    CHECK(way_out() == "down:a_web");
  }
  SUBCASE("it comes last") {
    ask({sized("b", 2)});
    ask({sized("a", 5)});
    CHECK(refusals() == "");
  }
}

TEST_CASE_FIXTURE(DeployCase, "only what a job awaits makes --prune remove a service before that job") {
  const auto with_socket = [](const Service& service) { return service.bind("/var/run/docker.sock", "/docker.sock"); };
  const Service agent = with_socket({"shop_agent", "agent:1"}), job = Service("shop_job", "job:1").once();
  start(with_socket({"shop_old", "web:1"}).port(80));
  start(agent);
  request.prune = true;
  RequestedStack& stack = ask({agent.env("A=1"), job, web().port(80)});
  stack.stages["job"] = {0, true};
  const auto stage_of = [&](const std::string& name) {
    const StackChanges& changes = plan().stacks.front();
    return stage_of_change(changes, *std::ranges::find(changes.services, name, &ServiceChange::name));
  };
  CHECK(stage_of("shop_agent") == 0);
  CHECK(stage_of("shop_old") == 1);
  CHECK(stage_of("shop_web") == 1);
  stack.stages["web"] = {0, true};
  CHECK(stage_of("shop_old") == 0);
}

TEST_CASE_FIXTURE(DeployCase, "a deploy asks before it stops all tasks of a service") {
  start(web());
  ask({web().replicas(0)});
  CHECK(question_before(plan()) == "This deploy stops shop_web. Continue? [y/N] ");
}

TEST_CASE_FIXTURE(DeployCase, "a log shows no value that a variable has put into the command") {
  RequestedStack& stack = ask({web().container("Args", {"serve", "-x", "abcdef123"})});
  stack.values = {"abcdef123", "argument"};
  CHECK(masked_log("bad argument abcdef123\n", stack, change()) == Names{"bad argument ***masked***"});
}

}  // namespace planner::deploy::test
