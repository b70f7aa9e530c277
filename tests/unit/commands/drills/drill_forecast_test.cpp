// The predictions for services in a drill equal those of simulate, however Swarm notices the loss.
#include "planner/commands/drills/drills.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/commands/pipeline/rehearse.hpp"

namespace planner::test::drill_forecast_test {
namespace {

constexpr const char* kSpec = R"(
[r]
a = { managers = 1, workers = 1 }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }
[services.web]
image = "web:1"
replicas = 6
update = { order = "start-first" }
[services.agent]
image = "agent:1"
global = true
)";

drills::RehearsalPlan plan_of(const pipeline::RehearsalQuestion& question) {
  pipeline::PlannedRehearsal planned = pipeline::plan_rehearsal(kSpec, "shop.toml", question);
  REQUIRE(planned.errors.empty());
  REQUIRE(planned.plan.zones == std::vector<std::string>{"r.a", "r.b", "r.c"});
  return std::move(planned.plan);
}

std::string spans(const std::vector<drills::TaskSpan>& all) {
  std::string text;
  for (const drills::TaskSpan& span : all)
    text += (text.empty() ? "" : " ") + std::to_string(span.least) + "-" + std::to_string(span.most);
  return text;
}

}  // namespace

TEST_CASE("after the loss of a zone its tasks run elsewhere, stay there, and a force-update spreads them again") {
  const drills::RehearsalPlan plan = plan_of({{"r.a"}, {}, {}, {}, {}, {}});
  REQUIRE(plan.drills.front().services.size() == 2);
  const drills::ServicePrediction& web = plan.drills.front().services[0];
  CHECK(spans(web.before) == "2-2 2-2 2-2");
  CHECK(spans(web.after) == "0-0 3-3 3-3");
  CHECK(spans(web.returned) == "0-0 3-3 3-3");
  CHECK(spans(web.mended) == "2-2 2-2 2-2");
  CHECK(plan.drills.front().mend ==
        std::vector<std::string>{"docker service update --force --update-order stop-first shop_web"});
  const drills::ServicePrediction& agent = plan.drills.front().services[1];
  CHECK(spans(agent.after) == "0-0 1-1 1-1");
  CHECK(spans(agent.returned) == "1-1 1-1 1-1");
}

TEST_CASE("without a quorum nothing moves") {
  const drills::RehearsalPlan plan = plan_of({{"r.a,r.b"}, {}, {}, {}, {}, {}});
  const drills::ServicePrediction& web = plan.drills.front().services.at(0);
  CHECK(spans(web.after) == "0-0 0-0 2-2");
  CHECK(plan.drills.front().mend.empty());
}

TEST_CASE(
    "a quorum that is lost for good: a survivor forces a new cluster at its own address, and the others join it "
    "there") {
  const drills::RehearsalPlan plan = plan_of({{"r.a,r.b"}, {}, {}, {}, {}, {}});
  const auto last = std::ranges::find(plan.drills, true, &drills::Drill::for_good);
  REQUIRE(last != plan.drills.end());
  CHECK(std::ranges::find(last->down, last->survivor) == last->down.end());
  const std::string& address = plan.engines[last->survivor].address;
  REQUIRE_FALSE(address.empty());
  CHECK(last->force_command.find(address) != std::string::npos);
}

TEST_CASE("no prediction if the result depends on the leader") {
  CHECK(plan_of({{}, {}, {}, {"r.a:r.b"}, {}, {}}).drills.front().services.empty());
  CHECK_FALSE(plan_of({{}, {}, {}, {"r.a:r.b,r.a:r.c"}, {}, {}}).drills.front().services.empty());
}

}  // namespace planner::test::drill_forecast_test
