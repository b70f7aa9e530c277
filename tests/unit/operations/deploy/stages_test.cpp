// The order in which the services of one stack are sent.
#include "planner/operations/deploy/stages.hpp"

#include <doctest/doctest.h>

#include <vector>

namespace planner::deploy::test::stages_test {
namespace {

model::Service service_of(const std::string& name, const std::vector<std::string>& depends_on = {},
                          const std::string& awaited = "") {
  model::Service service;
  service.name = name;
  service.depends_on = depends_on;
  if (!awaited.empty()) service.awaited.emplace_back(awaited);
  return service;
}

/// Returns each key with its stage, and with a star if it is awaited.
std::string stages_in_words(const std::vector<model::Service>& services) {
  std::vector<const model::Service*> pointers;
  pointers.reserve(services.size());
  for (const model::Service& service : services) pointers.push_back(&service);
  std::string words;
  for (const auto& [key, stage] : stages_of(pointers))
    words += key + ":" + std::to_string(stage.number) + (stage.is_awaited ? "* " : " ");
  return words;
}

}  // namespace

TEST_CASE("a service comes after the job that it awaits, also through depends_on") {
  CHECK(stages_in_words({service_of("proxy", {"web"}), service_of("web", {"db", "seed"}, "seed"),
                         service_of("seed", {"migrate"}, "migrate"), service_of("migrate", {"db"}), service_of("db"),
                         service_of("mailer")}) == "db:0 mailer:0 migrate:0* proxy:2 seed:1* web:2 ");
}

TEST_CASE("a service that Swarm does not restart for ever comes after all that it depends on") {
  std::vector<model::Service> services{service_of("seed", {"web"}), service_of("web", {"db"}), service_of("db")};
  model::RestartPolicy& policy = services.front().restart.emplace();
  policy.condition = "any";
  CHECK(stages_in_words(services) == "db:0 seed:0 web:0 ");
  SUBCASE("without restarts") { policy.condition = "none"; }
  SUBCASE("with restarts after a failure") { policy.condition = "on-failure"; }
  SUBCASE("with a limit") { policy.max_attempts = 3; }
  CHECK(stages_in_words(services) == "db:0* seed:1 web:0* ");
  services.front().as_written = true;
  CHECK(stages_in_words(services) == "db:0 seed:0 web:0 ");
}

TEST_CASE("dependencies without a job give one stage, also if they are a cycle or name no service") {
  CHECK(stages_in_words({service_of("a", {"b"}), service_of("b", {"a", "absent"})}) == "a:0 b:0 ");
}

}  // namespace planner::deploy::test::stages_test
