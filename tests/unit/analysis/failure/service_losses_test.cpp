// What the worst loss of each level does to the services.
#include "planner/analysis/failure/service_losses.hpp"

#include <doctest/doctest.h>

#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::service_losses_test {
namespace {

std::vector<failure::ServiceLoss> losses(const std::string& text, const std::vector<std::string>& crowded = {}) {
  const layout::Reading reading = read_with_services(text, "spec.toml");
  REQUIRE(reading.cluster.has_value());
  return failure::worst_service_losses(*reading.cluster, stackfile::make_stack(*reading.cluster), crowded);
}

constexpr const char* kZones =
    "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 4 }\nc = { managers = 1, workers = 2 }\n";

}  // namespace

TEST_CASE("the worst loss takes a service whole, else most tasks, and a crowded domain comes first") {
  const std::string web = "[services.web]\nimage = \"x:1\"\nreplicas = 6\n";
  const std::string log = "[services.log]\nimage = \"x:1\"\nglobal = true\n";
  const std::string one = "[services.db]\nimage = \"x:1\"\nreplicas = 1\nwhere = \"node.hostname == fra-c-worker-2\"\n";
  const std::vector<failure::ServiceLoss> by_tasks = losses(kZones + web + log);
  REQUIRE(by_tasks.size() == 2);
  CHECK(by_tasks[0].level == "zone");
  CHECK(by_tasks[0].id == "fra.b");
  CHECK(by_tasks[1].level == "node");
  CHECK(losses(kZones + web + log + one)[0].id == "fra.c");
  CHECK(losses(kZones + web + log + one)[1].id == "fra-c-worker-2");
  CHECK(losses(kZones + web + log, {"fra.a"})[0].id == "fra.a");
  const failure::ServiceForecast& shown = by_tasks[0].forecast.services.at(0);
  CHECK(shown.before.running.min == 6);
  CHECK(shown.lost.max == 2);
  CHECK(shown.after.running.min == 6);
  CHECK(shown.returned.uneven == 1);
}

TEST_CASE("nothing is said of stand-ins, nor where there is nothing to choose from") {
  CHECK(losses(kZones).empty());
  CHECK(losses("[fra]\na = { managers = 1 }\n[services.web]\nimage = \"x:1\"\nreplicas = 2\n").empty());
}

TEST_CASE("tasks without an address do not run after a loss") {
  const std::string render = "[services.render]\nimage = \"x:1\"\nreplicas = 300\n";
  const std::vector<failure::ServiceLoss> small = losses(kZones + render);
  REQUIRE(!small.empty());
  CHECK(small[0].forecast.services.at(0).after.running.max < 300);
  const std::vector<failure::ServiceLoss> large = losses("[network]\nmask = 22\n" + (kZones + render));
  REQUIRE(!large.empty());
  CHECK(large[0].forecast.services.at(0).after.running.min == 300);
}

}  // namespace planner::test::service_losses_test
