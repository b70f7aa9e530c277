#include <doctest/doctest.h>

#include "planner/input/stackfile/placeholder_services.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "tests/support/hostile_strings.hpp"
#include "tests/support/layout.hpp"
#include "tests/support/yaml_at.hpp"

namespace planner::test::compose_yaml_test {
namespace {

model::Cluster hosts() { return test::layout({{"fra.a", 0, 1, 0, 4}, {"fra.b", 0, 1, 0, 4}}); }

std::string compose_of(model::Cluster cluster) {
  report::Report report;
  report.facts.file = "spec.toml";
  report.facts.stack = stackfile::make_stack(cluster);
  report.facts.cluster = std::move(cluster);
  return deployment::emit_compose_yaml(report);
}

model::Service service_named(std::string name) {
  model::Service service;
  service.name = std::move(name);
  service.image = "app:1";
  service.on = {model::Role::service};
  return service;
}

}  // namespace

TEST_CASE("compose: the placeholder services on one host") {
  model::Cluster cluster = hosts();
  cluster.services = stackfile::placeholder_services(cluster.topology);
  const std::string text = compose_of(cluster);
  const yaml::YamlValue compose = parsed(text);
  CHECK(text.find("deploy:") == std::string::npos);
  CHECK(yaml_at(compose, "name") == "test");
  CHECK(compose.find("services")->value.entries.size() == 2);
  CHECK(yaml_at(compose, "services.loadbalancer.ports.0") == "80:80/tcp");
  CHECK(yaml_at(compose, "services.app.restart") == "unless-stopped");
  CHECK(yaml_at(compose, "services.app.image").substr(0, 12) == "${APP_IMAGE:");
}

TEST_CASE("compose: limits, restarts, secrets and the MTU use compose's own keys") {
  model::Cluster cluster = hosts();
  cluster.name = "Shop";
  cluster.network.mtu = 1400;
  model::Service service = service_named("api");
  service.limit = model::Resources{0.25, 64LL << 20, 50, {}};
  service.reserve = model::Resources{0.1, 32LL << 20, {}, {}};
  service.restart = model::RestartPolicy{"on-failure", "", "", 4};
  service.secrets = {{"key", "/run/key", "", "", 0400}};
  service.volumes = {{"volume", "data", "/d", true}};
  service.per_zone = true;
  model::Service once = service_named("once");
  once.restart = model::RestartPolicy{"none", "", "", {}};
  model::Service outside = service_named("edge");
  outside.on = {model::Role::loadbalancer};
  cluster.services = {service, once, outside};
  const std::string text = compose_of(cluster);
  const yaml::YamlValue compose = parsed(text);
  CHECK(yaml_at(compose, "name") == "shop");
  CHECK(yaml_at(compose, "services.api.cpus") == "0.25");
  CHECK(yaml_at(compose, "services.api.mem_limit") == "64M");
  CHECK(yaml_at(compose, "services.api.mem_reservation") == "32M");
  CHECK(yaml_at(compose, "services.api.pids_limit") == "50");
  CHECK(yaml_at(compose, "services.api.restart") == "on-failure:4");
  CHECK(text.find("restart: \"no\"") != std::string::npos);
  CHECK(yaml_at(compose, "secrets.key.file") == "./secrets/key");
  CHECK(yaml_at(compose, "networks.default.driver_opts") == "{com.docker.network.driver.mtu: 1400}");
  CHECK(yaml_at(compose, "volumes.data") == "{}");
  CHECK(yaml_at(compose, "services.edge") == "(none)");
  CHECK(text.find("Left out: edge") != std::string::npos);
}

TEST_CASE("compose: an edge gets the services that run there, and what they use") {
  model::Service cache = service_named("cache"), api = service_named("api");
  cache.edge = true;
  cache.secrets = {{"key", "/run/key", "", "", 0400}};
  cache.on = {model::Role::worker};
  cache.strict_zone = true;
  api.secrets = {{"other", "", "", "", {}}};
  model::Cluster cluster = test::layout({{"fra.a", 1, 1, 1}, {"fra.b", 0, 1, 1}});
  cluster.services = {cache, api};
  report::Report report;
  report.facts.file = "spec.toml";
  report.facts.stack = stackfile::make_stack(cluster);
  report.facts.cluster = std::move(cluster);
  REQUIRE(report.facts.stack.services.size() == 3);  // one of cache in each zone
  const yaml::YamlValue compose = parsed(deployment::emit_edge_yaml(report));
  CHECK(compose.find("services")->value.entries.size() == 1);
  CHECK(yaml_at(compose, "services.cache.image") == "app:1");
  CHECK(yaml_at(compose, "secrets.key.file") == "./secrets/key");
  CHECK(yaml_at(compose, "secrets.other") == "(none)");
}

TEST_CASE("compose: hostile values read back unchanged, with doubled dollar signs") {
  model::Cluster cluster = hosts();
  model::Service service = service_named("api");
  for (const std::string& text : test::hostile_strings()) service.command.emplace_back(text);
  cluster.services = {service};
  const yaml::YamlValue compose = parsed(compose_of(cluster));
  for (std::size_t i = 0; i < service.command.size(); ++i) {
    std::string expected;
    for (const char c : *service.command[i]) expected += c == '$' ? std::string("$$") : std::string(1, c);
    CHECK(yaml_at(compose, "services.api.command." + std::to_string(i)) == expected);
  }
}

}  // namespace planner::test::compose_yaml_test
