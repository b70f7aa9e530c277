// Predictions for services: conservation, the closed form, and cases with a single possible result.
#include "planner/analysis/failure/forecast.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>

#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::forecast_test {
namespace {

constexpr const char* kThreeZones =
    "[cluster]\nname = 'shop'\n"
    "[fra]\na = { managers = 1, workers = 3 }\nb = { managers = 1, workers = 3 }\nc = { managers = 1, workers = 3 }\n";

failure::Forecast forecast(const std::string& text, const failure::FailureQuestion& asked,
                           std::optional<int> seeds = 200) {
  const layout::Reading reading = read_with_services(text, "spec.toml");
  REQUIRE(reading.cluster.has_value());
  const failure::FailureReading failure = failure::read_failure(reading.cluster->topology, asked);
  REQUIRE(failure.errors.empty());
  const failure::Simulation simulation = failure::simulate_failure(*reading.cluster, asked, failure.failure);
  const std::optional<failure::Forecast> result = failure::forecast_services(
      *reading.cluster, stackfile::make_stack(*reading.cluster), failure.failure, simulation, seeds);
  REQUIRE(result.has_value());
  return *result;
}

std::string service(const std::string& name, const std::string& body) {
  return "[services." + name + "]\nimage = 'x:1'\n" + body + "\n";
}

std::vector<int> least(const failure::Moment& moment) {
  std::vector<int> counts;
  for (const failure::TaskRange& zone : moment.zones) counts.push_back(zone.min);
  return counts;
}

std::vector<int> most(const failure::Moment& moment) {
  std::vector<int> counts;
  for (const failure::TaskRange& zone : moment.zones) counts.push_back(zone.max);
  return counts;
}

double sum_of_means(const failure::Moment& moment) {
  return std::accumulate(moment.zones.begin(), moment.zones.end(), 0.0,
                         [](double sum, const failure::TaskRange& zone) { return sum + zone.mean; });
}

}  // namespace

TEST_CASE("a fresh service and a lost zone: the closed form") {
  for (int replicas = 1; replicas <= 13; ++replicas) {
    CAPTURE(replicas);
    const bool start_first = replicas % 2 == 1;  // the recommended force-update then uses the other order
    const std::string order = start_first ? "\nupdate = { order = \"start-first\" }" : "";
    const failure::Forecast reported =
        forecast(kThreeZones + service("web", "replicas = " + std::to_string(replicas) + order), {{"fra.c"}, {}, {}});
    const failure::ServiceForecast& web = reported.services.at(0);
    const int floor = replicas / 3, ceil = (replicas + 2) / 3;
    CHECK(least(web.before) == std::vector<int>(3, floor));
    CHECK(most(web.before) == std::vector<int>(3, ceil));
    CHECK(web.before.uneven == 0);
    CHECK(web.lost.min == floor);
    CHECK(web.lost.max == ceil);
    CHECK(web.pending == 0);
    for (const failure::Moment* moment : {&web.before, &web.after, &web.after_staggered, &web.returned, &web.mended}) {
      CHECK(moment->running.min == replicas);
      CHECK(moment->running.max == replicas);
      CHECK(sum_of_means(*moment) == doctest::Approx(replicas));
    }
    CHECK(most(web.after)[2] == 0);
    CHECK(most(web.after_staggered)[2] == 0);
    CHECK(most(web.returned)[2] == 0);  // nothing moves back
    if (replicas >= 3) REQUIRE(reported.mend.size() == 1);
    if (replicas >= 3)
      CHECK(failure::command_of(reported.mend[0]) ==
            (start_first ? "docker service update --force --update-order stop-first shop_web"
                         : "docker service update --force shop_web"));
    CHECK(web.mended.uneven <= web.returned.uneven);
    // If the thirds are whole numbers, each task goes to the emptiest zone. Otherwise a zone with one more may get it
    // too: with 1/2/0 and one task to place there is a remainder, and any zone with none or one may be visited first.
    if (replicas % 3 == 0) CHECK(least(web.mended) == std::vector<int>(3, floor));
    if (replicas % 3 == 0) CHECK(most(web.mended) == std::vector<int>(3, ceil));
  }
}

TEST_CASE("nine replicas: 3/3/3, then 5/4, and 3/3/3 after a force-update") {
  const failure::ServiceForecast web =
      forecast(kThreeZones + service("web", "replicas = 9"), {{"fra.c"}, {}, {}}).services.at(0);
  CHECK(least(web.after) == std::vector<int>{4, 4, 0});
  CHECK(most(web.after) == std::vector<int>{5, 5, 0});
  CHECK(web.returned.uneven == 1);
  CHECK(web.seeds == 200);
}

TEST_CASE("a witness takes no share of a spread") {
  constexpr const char* kWitness =
      "[cluster]\nname = 'shop'\n"
      "[dc]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1 }\n";
  for (int replicas = 1; replicas <= 10; ++replicas) {
    CAPTURE(replicas);
    const failure::Forecast shown =
        forecast(kWitness + service("web", "replicas = " + std::to_string(replicas)), {{"dc.a"}, {}, {}});
    const failure::ServiceForecast& web = shown.services.at(0);
    CHECK(least(web.before) == std::vector<int>{replicas / 2, replicas / 2, 0});
    CHECK(most(web.before) == std::vector<int>{(replicas + 1) / 2, (replicas + 1) / 2, 0});
    CHECK(web.before.uneven == 0);
  }
  // A service on every role uses the plain label, and the scheduler gives the witness a share that it cannot take.
  const failure::Forecast skewed =
      forecast(kWitness + service("web", "replicas = 4\non = [\"worker\", \"loadbalancer\"]"), {});
  CHECK(skewed.services.at(0).before.uneven > 0.2);
}

TEST_CASE("one seed if nothing is random") {
  const std::string layout =
      "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n"
      "c = { managers = 1, workers = 1 }\n";
  const failure::ServiceForecast web =
      forecast(layout + service("web", "replicas = 6"), {{"fra.c:worker"}, {}, {}}).services.at(0);
  // Three zones, two tasks each; the two of c go one to each other zone; only the final force-update is random.
  CHECK(least(web.before) == most(web.before));
  CHECK(least(web.after) == std::vector<int>{3, 3, 0});
  CHECK(most(web.after) == std::vector<int>{3, 3, 0});
  const failure::Forecast global = forecast(layout + service("agent", "global = true"), {{"fra.c"}, {}, {}});
  CHECK(global.services.at(0).seeds == 1);
  CHECK(global.seeds == 1);
  CHECK(least(global.services.at(0).after) == std::vector<int>{1, 1, 0});
  CHECK(least(global.services.at(0).returned) == std::vector<int>{1, 1, 1});
}

TEST_CASE("parts of a split service are reported as one, and wait for their zone") {
  const failure::Forecast reported = forecast(kThreeZones + service("cache", "per_zone = 2"), {{"fra.b"}, {}, {}});
  REQUIRE(reported.services.size() == 1);
  const failure::ServiceForecast& cache = reported.services[0];
  CHECK(cache.name == "cache");
  CHECK(cache.replicas == 6);
  CHECK(cache.pending == 2);
  CHECK(most(cache.after) == std::vector<int>{2, 0, 2});
  CHECK(least(cache.returned) == std::vector<int>{2, 2, 2});
  REQUIRE(cache.why.size() >= 1);
  CHECK(cache.why[0].find("no suitable node (") == 0);
  CHECK(reported.mend.empty());
}

TEST_CASE("restart policies after a loss") {
  const auto after = [&](const char* restart) {
    return forecast(kThreeZones + service("job", std::string("replicas = 6\nrestart = { ") + restart + " }"),
                    {{"fra.a"}, {}, {}})
        .services.at(0);
  };
  CHECK(after("condition = 'none'").empty.min == 2);
  CHECK(after("condition = 'none'").empty.max == 2);
  CHECK(after("condition = 'none'").after.running.max == 4);
  CHECK(after("condition = 'on-failure'").empty.max == 0);
  CHECK(after("max_attempts = 1").after.running.min == 6);
  // If nodes fail one by one, a task may go to a dead node that Swarm still considers Ready, and use up its only
  // attempt.
  CHECK(after("max_attempts = 1").after_staggered.running.min < 6);
  CHECK(after("max_attempts = 1").empty.min == 0);
  CHECK(after("max_attempts = 1").empty.max > 0);
}

TEST_CASE("no force-update is recommended if it does not even out the zones") {
  const std::string layout =
      "[cluster]\nname = 'shop'\n[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n"
      "c = { managers = 1, workers = 6 }\n";
  const failure::Forecast reported = forecast(
      layout + service("loose", "replicas = 8\nspread = []") + service("web", "replicas = 9"), {{"fra.b"}, {}, {}});
  REQUIRE(reported.mend.size() == 1);
  CHECK(reported.mend[0].service == "shop_web");
  CHECK_FALSE(reported.services[0].updated);
  CHECK(reported.services[1].updated);
}

TEST_CASE("without a quorum nothing moves, and tasks on the smaller side of a cut keep running") {
  const std::string spec = kThreeZones + service("web", "replicas = 9");
  const failure::Forecast lost = forecast(spec, {{"fra.a", "fra.b"}, {}, {}});
  CHECK_FALSE(lost.rescheduled);
  CHECK(least(lost.services[0].after) == std::vector<int>{0, 0, 3});
  CHECK(lost.services[0].lost.min == 6);
  const failure::Forecast cut = forecast(spec, {{}, {}, {"fra.a:fra.b", "fra.a:fra.c"}});
  CHECK(cut.rescheduled);
  CHECK(most(cut.services[0].after)[0] == 0);  // the leader cannot reach a
  CHECK(cut.services[0].after.running.min == 9);
  CHECK(cut.services[0].lost.max == 3);
}

TEST_CASE("tasks that do not fit are pending, with the engine's own words") {
  const std::string layout =
      "[fra]\na = { managers = 1, workers = { count = 1, cpus = 2 } }\n"
      "b = { managers = 1, workers = { count = 1, cpus = 2 } }\nc = { managers = 1 }\n";
  const failure::ServiceForecast web =
      forecast(layout + service("web", "replicas = 4\nreserve = { cpus = 1 }"), {{"fra.a"}, {}, {}}).services.at(0);
  CHECK(web.pending == 2);
  CHECK(web.after.running.max == 2);
  CHECK(web.returned.running.min == 4);
  CHECK(std::ranges::any_of(web.why, [](const std::string& why) {
    return why.find("insufficient resources on 1 node") != std::string::npos;
  }));
}

TEST_CASE("autoscaled pools count with their minimum; placeholder services are not reported") {
  const std::string layout = "[fra]\na = { managers = 3, workers = { min = 2, max = 9 } }\n";
  const failure::ServiceForecast web =
      forecast(layout + service("web", "replicas = 4\nmax_per_node = 1"), {{}, {}, {}}).services.at(0);
  CHECK(web.pending == 2);
  const layout::Reading reading = read_with_services(kThreeZones, "spec.toml");
  const failure::FailureReading failure = failure::read_failure(reading.cluster->topology, {});
  CHECK_FALSE(failure::forecast_services(*reading.cluster, stackfile::make_stack(*reading.cluster), failure.failure,
                                         simulate_failure(*reading.cluster, {}, failure.failure), 1));
}

TEST_CASE("two levels of spread: the hang of engines before 28.3 is predicted, and no other") {
  const auto reported = [](const char* engine, const char* spread) {
    const std::string layout = std::string("[cluster]\nengine = '") + engine +
                               "'\n[eu.a]\n1 = { managers = 1, workers = 1 }\n2 = { managers = 1, workers = 1 }\n"
                               "[eu.b]\n1 = { managers = 1, workers = 1 }\n2 = { workers = 1 }\n";
    return forecast(layout + service("web", std::string("replicas = 4\nspread = [") + spread + "]"),
                    {{}, {"eu.a.1", "eu.b.1"}, {}});
  };
  CHECK(reported("26.1", "'region', 'zone'").hangs == 1);
  CHECK(reported("28.5", "'region', 'zone'").hangs == 0);
  CHECK(reported("26.1", "'zone'").hangs == 0);
}

TEST_CASE("equal seeds give equal predictions, and a large layout gets fewer seeds") {
  const std::string spec = kThreeZones + service("web", "replicas = 8") + service("api", "replicas = 7");
  const failure::Forecast one = forecast(spec, {{"fra.c"}, {}, {}}), two = forecast(spec, {{"fra.c"}, {}, {}});
  for (std::size_t i = 0; i < one.services.size(); ++i) {
    CHECK(sum_of_means(one.services[i].after_staggered) == sum_of_means(two.services[i].after_staggered));
    CHECK(one.services[i].after.zones[0].mean == two.services[i].after.zones[0].mean);
  }
  CHECK(forecast(spec, {{"fra.c"}, {}, {}}, std::nullopt).seeds == 1000);
  const std::string large = "[fra]\na = { managers = 3, workers = 2000 }\nb = { workers = 2000 }\n";
  const int seeds = forecast(large + service("web", "replicas = 100"), {{"fra.a:worker"}, {}, {}}, std::nullopt).seeds;
  CHECK(seeds < 1000);
  CHECK(seeds >= 10);
}

TEST_CASE("a name from a dump stays one word of the command") {
  CHECK(failure::command_of({"shop_api", true, {}}) == "docker service update --force --update-order stop-first shop_api");
  CHECK(failure::command_of({"a$(reboot)", false, {}}) == "docker service update --force 'a$(reboot)'");
}

}  // namespace planner::test::forecast_test
