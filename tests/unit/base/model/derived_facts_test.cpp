// A fact about a service is derived once, and again after each edit that can change it.
#include <doctest/doctest.h>

#include <future>
#include <map>

#include "planner/base/model/service.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::test::derived_facts_test {
namespace {

using model::Service;

std::string image_of(const Service& service) { return *service.image; }
std::string image_twice(const Service& service) { return service.fact<image_of>() + service.fact<image_of>(); }

Service full_service() {
  return {.name = "db",
          .image = "postgres:17",
          .command = {"ab", "c"},
          .entrypoint = {"sh"},
          .env = {{"NAME", ""}},
          .healthcheck = model::Healthcheck{.test = {"CMD", "true"}},
          .ports = {{.target = 5432}},
          .volumes = {{.source = "data", .target = "/data"}},
          .secrets = {{.source = "key"}},
          .configs = {{.source = "settings"}},
          .labels = {{"team", "shop"}}};
}

bool share_facts(const Service& one, const Service& other) { return &one.fact<image_of>() == &other.fact<image_of>(); }

}  // namespace

TEST_CASE("a copy of a service shares its facts, wherever it runs") {
  const Service service = full_service();
  CHECK(service.fact<image_twice>() == "postgres:17postgres:17");
  Service part = service;
  part.name = "db-a";
  part.part_of = "db";
  part.replicas = 3;
  part.constraints = {"node.labels.zone == a"};
  CHECK(share_facts(service, part));
}

TEST_CASE("an edit of a service changes its facts, and not those of its copies") {
  Service service = full_service();
  CHECK(service.fact<image_of>() == "postgres:17");
  const Service copy = service;
  service.image = "postgres:18";
  CHECK(service.fact<image_of>() == "postgres:18");
  CHECK(copy.fact<image_of>() == "postgres:17");
  service = copy;
  CHECK(service.fact<image_of>() == "postgres:17");
}

TEST_CASE("each field that a fact may be derived from ends the sharing") {
  const std::map<std::string, void (*)(Service&)> edits{
      {"name", [](Service& s) { s.name = "backup"; }},
      {"stack", [](Service& s) { s.stack = "shop"; }},
      {"placeholder", [](Service& s) { s.placeholder = true; }},
      {"how a value is given",
       [](Service& s) {
         s.image = {"postgres:17", {}, model::Given::at_deploy};
       }},
      {"the same letters in other words",
       [](Service& s) {
         s.command = {"a", "bc"};
       }},
      {"a word in another list",
       [](Service& s) {
         s.entrypoint = {"sh", "ab"}, s.command = {"c"};
       }},
      {"variable", [](Service& s) { s.env[0].value = "x"; }},
      {"withheld value", [](Service& s) { s.env[0].value.withheld = true; }},
      {"label", [](Service& s) { s.labels[0].name = "swarmplan.product"; }},
      {"mount", [](Service& s) { s.volumes[0].target = "/other"; }},
      {"type of a mount", [](Service& s) { s.volumes[0].type = "tmpfs"; }},
      {"working directory", [](Service& s) { s.working_dir = "/app"; }},
      {"env file", [](Service& s) { yaml::set(s.other_keys = yaml::new_mapping(), "env_file", yaml::new_mapping()); }},
      {"read-only mount", [](Service& s) { s.volumes[0].read_only = true; }},
      {"joined mount", [](Service& s) { s.volumes[0].source_before_join = "old"; }},
      {"secret", [](Service& s) { s.secrets[0].target = "/key"; }},
      {"config", [](Service& s) { s.configs.clear(); }},
      {"port", [](Service& s) { s.ports[0].target = 80; }},
      {"mode", [](Service& s) { s.mode = "replicated-job"; }},
      {"restart", [](Service& s) { s.restart = model::RestartPolicy{.condition = "none"}; }},
      {"health check", [](Service& s) { s.healthcheck->test.pop_back(); }},
      {"no health check", [](Service& s) { s.healthcheck.reset(); }}};
  const Service service = full_service();
  REQUIRE(service.fact<image_of>() == "postgres:17");
  for (const auto& edit : edits) {
    Service copy = service;
    REQUIRE(share_facts(service, copy));
    edit.second(copy);
    CHECK_MESSAGE(!share_facts(service, copy), edit.first);
  }
}

TEST_CASE("threads that ask about one service get one fact") {
  const Service service = full_service();
  const auto ask = [&] { return &service.fact<image_twice>(); };
  std::future<const std::string*> one = std::async(std::launch::async, ask);
  std::future<const std::string*> other = std::async(std::launch::async, ask);
  CHECK(one.get() == other.get());
}

}  // namespace planner::test::derived_facts_test
