#include "planner/base/docker/compose_keys.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>

namespace planner::test::compose_keys_test {

TEST_CASE("the table of keys is sorted, has no duplicates, and every key has a suitable parent") {
  std::set<std::string_view> seen;
  for (const std::span<const docker::ComposeKey> table : docker::compose_keys()) {
    CHECK(std::ranges::is_sorted(table, {}, &docker::ComposeKey::path));
    for (const docker::ComposeKey& key : table) {
      CAPTURE(key.path);
      CHECK(seen.insert(key.path).second);
      CHECK(docker::find_compose_key(key.path) == &key);
      CHECK((key.since == docker::kNever) ==
            (key.treatment == docker::Treatment::forbidden || key.treatment == docker::Treatment::refused));
      const std::size_t dot = key.path.rfind('.');
      if (dot == std::string_view::npos) continue;
      const docker::ComposeKey* parent = docker::find_compose_key(key.path.substr(0, dot));
      REQUIRE(parent != nullptr);
      if (key.since == docker::kNever) continue;
      CHECK((parent->value.shapes & (key.path.ends_with(".[]") ? docker::kList : docker::kMap)) != 0);
      CHECK(key.since >= parent->since);
    }
  }
  CHECK(seen.size() > 300);
}

TEST_CASE("a key is found by its own name, as an x- key, or as an arbitrary name") {
  CHECK(docker::find_compose_key("services.*", "restart")->treatment == docker::Treatment::warned);
  CHECK(docker::find_compose_key("services.*", "x-shared")->path == "services.*.x-*");
  CHECK(docker::find_compose_key("", "x-shared")->since == 4);
  CHECK(docker::find_compose_key("services", "web")->path == "services.*");
  CHECK(docker::find_compose_key("services.*.labels", "*")->path == "services.*.labels.*");
  CHECK(docker::find_compose_key("services.*", "restrat") == nullptr);
  CHECK(docker::find_compose_key("services.*", "") == nullptr);
  CHECK(docker::find_compose_key("services.*", "deploy.mode") == nullptr);
  CHECK(docker::find_compose_key("services.*.ports", "[]") == nullptr);
  CHECK(docker::find_compose_key("services.*.") == nullptr);
  CHECK(docker::find_compose_key("services.*.deploy", "x-shared") == nullptr);
  CHECK(docker::find_compose_key("services.*.deploy.placement", "max_replicas_per_node")->since == 8);
}

TEST_CASE("the jobs of Compose are left out, with a pointer to services that run once") {
  const docker::ComposeKey* jobs = docker::find_compose_key("", "jobs");
  REQUIRE(jobs != nullptr);
  CHECK(jobs->treatment == docker::Treatment::refused);
  CHECK(jobs->outcome == docker::Outcome::left_out);
  CHECK(jobs->instead.find("swarmplan.once=true") != std::string_view::npos);
}

}  // namespace planner::test::compose_keys_test
