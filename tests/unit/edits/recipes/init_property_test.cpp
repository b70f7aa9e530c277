// These tests check that init --recipe drops no setting silently. Each random setting has a value that occurs nowhere
// else, so the written file alone shows whether the setting was carried over or listed as left over.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <random>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/edits/recipes/written_recipe.hpp"

namespace cli::test::init_property_test {
namespace {

using nlohmann::json;
using written_recipe::Fitted;
using written_recipe::has;

/// Each @ stands for the value. The text is JSON with single quotes, and is merged into the service.
struct Sample {
  std::string keys;
  std::string listed = {};   // The manual lists the setting as irrelevant under this name.
  std::string recipes = {};  // An empty string means all recipes.
};

const std::vector<Sample> kSamples{
    {"{'healthcheck': {'test': '@'}}", "healthcheck"},
    {"{'depends_on': ['@']}", "depends_on"},
    {"{'stop_signal': '@'}", "stop_signal"},
    {"{'x-note': '@'}", "x-*"},
    {"{'deploy': {'update_config': {'order': '@'}}}", "deploy.update_config"},
    {"{'volumes': ['@:/data']}", "/data", "redis"},
    {"{'volumes': ['@:/var/lib/postgresql/data']}", "/var/lib/postgresql/data", "postgres"},
    {"{'command': ['--certificatesresolvers.le.acme.storage=/@']}", "--*.acme.storage", "traefik"},
    {"{'volumes': ['@:/var/lib/mysql']}", "/var/lib/mysql", "mariadb"},
    {"{'environment': {'MARIADB_AUTO_UPGRADE': '@'}}", "MARIADB_AUTO_UPGRADE", "mariadb"},
    {"{'environment': {'MYSQL_DATABASE': '@'}}"},
    {"{'environment': {'MARIADB_ROOT_PASSWORD_FILE': '/run/secrets/@'}}"},
    {"{'command': ['--sql-mode', '@']}"},
    {"{'image': 'shop/@:1'}"},
    {"{'build': '@'}"},
    {"{'user': '@'}"},
    {"{'@': 'an unknown key'}"},
    {"{'hostname': '@'}"},
    {"{'hostname': '@-{{.Task.Slot}}'}"},
    {"{'container_name': '@'}"},
    {"{'cap_add': ['@']}"},
    {"{'extra_hosts': ['@:192.0.2.1']}"},
    {"{'logging': {'driver': '@'}}"},
    {"{'sysctls': {'net.@': '1'}}"},
    {"{'deploy': {'@': 1}}"},
    {"{'deploy': {'placement': {'constraints': ['node.role == manager', 'node.labels.zone == @']}}}"},
    {"{'deploy': {'placement': {'constraints': ['node.hostname == @']}}}", "node.hostname"},
    {"{'deploy': {'resources': {'limits': {'pids': '${@}'}}}}"},
    {"{'deploy': {'resources': {'limits': {'memory': '${@}'}}}}"},
    {"{'deploy': {'labels': {'@': 'x'}}}"},
    {"{'deploy': {'labels': {'traefik.http.routers.@.rule': 'Path(`/`)'}}}"},
    {"{'deploy': {'labels': {'traefik.swarm.@': 'x'}}}"},
    {"{'deploy': {'labels': {'traefik.enable': '${@}'}}}"},
    {"{'labels': {'backup': '@'}}"},
    {"{'labels': {'traefik.http.middlewares.traefik-retry.retry.attempts': '@'}}"},
    {"{'networks': {'@': null}}"},
    {"{'networks': {'back': {'aliases': ['@']}}}"},
    {"{'networks': {'back': {'ipv4_address': '@'}}}"},
    {"{'ports': ['${@}:8001']}"},
    {"{'environment': {'@': null}}"},
    {"{'environment': {'TZ': '@'}}"},
    {"{'environment': {'POSTGRES_INITDB_ARGS': '@'}}"},
    {"{'environment': {'POSTGRES_DB': '@'}}"},
    {"{'environment': {'POSTGRESQL_DATABASE': '@'}}"},
    {"{'environment': {'POSTGRES_PASSWORD_FILE': '/run/secrets/@'}}"},
    {"{'environment': {'REDIS_PASSWORD': '@'}}"},
    {"{'environment': {'REDIS_PASSWORD_FILE': '/@'}}"},
    {"{'environment': {'REDIS_ARGS': '--hz @'}}"},
    {"{'environment': {'TRAEFIK_LOG_LEVEL': '@'}}"},
    {"{'env_file': ['@.env']}"},
    {"{'volumes': ['/@:/other']}"},
    // This mount can make any image count as PostgreSQL.
    {"{'volumes': ['/@:/var/lib/postgresql/backups']}", "", "postgres"},
    {"{'volumes': ['/@:/etc/traefik']}"},
    {"{'volumes': [{'type': 'bind', 'source': '/@', 'target': '/docker-entrypoint-initdb.d'}]}"},
    {"{'secrets': ['@']}"},
    {"{'configs': [{'source': '@', 'target': '/etc/traefik/traefik.yml'}]}"},
    {"{'configs': [{'source': '@', 'target': '/docker-entrypoint-initdb.d/1.sql'}]}"},
    {"{'entrypoint': ['/@.sh']}"},
    {"{'command': ['@']}"},
    {"{'command': ['${@}']}"},
    {"{'command': ['--@']}"},
    {"{'command': ['--@', 'x']}"},
    {"{'command': ['--@=x']}"},
    {"{'command': ['-c', 'work_mem=@']}"},
    {"{'command': ['-c', 'hba_file=/@']}"},
    {"{'command': ['--maxmemory', '@']}"},
    {"{'command': ['--appendonly', 'yes', '${@}']}"},
    {"{'command': ['--requirepass', 'secret@']}"},
    {"{'command': ['--port', '${@}']}"},
    {"{'command': ['--entrypoints.@.address=:81']}"},
    {"{'command': ['--entrypoints.other.http.middlewares=@']}"},
    {"{'command': ['--providers.docker.@=1']}"},
    {"{'command': ['--certificatesresolvers.le.acme.httpchallenge.@=1']}"},
    {"{'command': ['--configfile=/@.yml']}"},
};

json with_value(const Sample& sample, const std::string& value) {
  std::string text;
  for (const char c : sample.keys) text += c == '@' ? value : std::string(1, c == '\'' ? '"' : c);
  return json::parse(text);
}

/// Merges `keys` into `service` and appends to lists. Returns false if a value would replace an earlier one.
bool merge_into(json& service, const json& keys) {
  for (const auto& [key, value] : keys.items()) {
    if (!service.contains(key))
      service[key] = value;
    else if (value.is_array())
      service[key].insert(service[key].end(), value.begin(), value.end());
    else if (!value.is_object() || !merge_into(service[key], value))
      return false;
  }
  return true;
}

struct RandomService {
  json keys = json::object();
  std::vector<std::pair<const Sample*, std::string>> settings;  // Each sample is paired with its value.
};

RandomService random_service(const std::string& recipe, std::mt19937& random) {
  RandomService service;
  if (recipe == "traefik" && random() % 4 != 0) service.keys["command"] = {"--entrypoints.web.address=:80"};
  for (auto count = 1 + random() % 12; count > 0; --count) {
    const Sample& sample = kSamples[random() % kSamples.size()];
    const std::string value = fmt::format("q{}q", count);
    const bool is_new = std::ranges::none_of(service.settings, [&](const auto& each) { return each.first == &sample; });
    json more = service.keys;
    if (!is_new || (!sample.recipes.empty() && sample.recipes != recipe) ||
        !merge_into(more, with_value(sample, value)))
      continue;
    service.keys = std::move(more);
    service.settings.emplace_back(&sample, value);
  }
  if (!service.keys.contains("image")) service.keys["image"] = recipe;
  return service;
}

/// Returns the services that Docker deploys, without the label swarmplan.left-over.
std::string deployed_part(const Fitted& recipe) {
  json services = recipe.stack["services"];
  services["old"]["deploy"]["labels"].erase("swarmplan.left-over");
  return services.dump();
}

void check_outcomes(const std::string& recipe, const RandomService& service, const std::string& manual) {
  const std::string keys = service.keys.dump();
  INFO(recipe, ": ", keys);
  const Fitted written = written_recipe::fitted_keys(recipe, keys.substr(1, keys.size() - 2));
  const std::string deployed = deployed_part(written), left = written.left_over().dump();
  CHECK(written.mark().empty() == written.left_over().empty());
  CHECK_FALSE(has(written.mark(), "secretq"));
  for (const auto& [sample, value] : service.settings) {
    const bool is_listed = !sample->listed.empty() && has(manual, "`" + sample->listed + "`");
    const std::string own_keys(sample->keys);
    CHECK_MESSAGE((has(deployed, value) || has(left, value) || is_listed), own_keys);
    if (recipe == "redis" && has(sample->keys, "--requirepass"))
      CHECK(written.stack["x-settings"]["REDIS_PASSWORD"] != "");
  }
}

TEST_CASE("each setting of a service is taken over, is on the list of the manual, or is left over") {
  const std::string manual = read_file(repository("docs/recipes.md"));
  for (const std::string recipe : {"postgres", "redis", "traefik", "mariadb"}) {
    std::mt19937 random(1);
    for (int i = 0; i < planner::test::cases(100); ++i) check_outcomes(recipe, random_service(recipe, random), manual);
  }
}

}  // namespace
}  // namespace cli::test::init_property_test
