#include "planner/base/docker/engine_facts.hpp"

#include <doctest/doctest.h>

#include <set>
#include <vector>

#include "planner/base/docker/api_clients.hpp"

namespace planner::test::engine_facts_test {

using docker::Holds;

constexpr docker::EngineFact kFact{"fact", {{{{}, {25, 0, 12}}, {{28, 0, 0}, {28, 3, 0}}}}, "", "", ""};

Holds holds(std::string_view version) { return docker::holds(kFact, version); }

TEST_CASE("a version means every release that it may stand for") {
  CHECK(holds("20.10.24+dfsg1") == Holds::yes);
  CHECK(holds("25.0.11") == Holds::yes);
  CHECK(holds("25.0.12") == Holds::no);
  CHECK(holds("25.0") == Holds::perhaps);
  CHECK(holds("28.2") == Holds::yes);
  CHECK(holds("28.3") == Holds::no);
  CHECK(holds("28") == Holds::perhaps);
  CHECK(holds("30") == Holds::no);
  CHECK(holds("999999999999") == Holds::perhaps);  // no number that fits: not stated
}

TEST_CASE("an engine that is not stated may be any that is installed today, and no older one") {
  CHECK(holds("") == Holds::perhaps);
  CHECK(docker::holds({"old", {{{{}, {25, 0, 0}}}}, "", "", ""}, "") == Holds::no);
}

TEST_CASE("of several engines the one that is hit hardest counts; of the leader's facts only managers") {
  const std::vector<model::EngineGroup> engines = {{.version = "20.10", .managers = 0, .nodes = 4},
                                                   {.version = "28.5", .managers = 3, .nodes = 3}};
  CHECK(docker::holds_on_any(kFact, engines) == Holds::yes);
  CHECK(docker::worst(kFact, engines)->version == "20.10");
  CHECK(docker::holds_on_manager(kFact, engines) == Holds::no);
  CHECK(docker::holds_on_any(kFact, {}) == Holds::perhaps);
}

TEST_CASE("the release that mends a fault is that of the engine's own line") {
  CHECK(docker::mended_in(kFact, "24.0") == docker::Release{25, 0, 12});
  CHECK(docker::mended_in(kFact, "28.2.2") == docker::Release{28, 3, 0});
  CHECK_FALSE(docker::mended_in(kFact, "28.5"));
  CHECK_FALSE(docker::mended_in({"new", {{{{29, 0, 0}, docker::kAfterNewest}}}, "", "", ""}, "29.1"));
}

TEST_CASE("releases in words") {
  CHECK(docker::write_releases(kFact.in) == "before 25.0.12, 28.0 to 28.2.x");
  constexpr docker::Releases since[] = {{{29, 0, 0}, docker::kAfterNewest}};
  CHECK(docker::write_releases(since) == "since 29.0");
}

TEST_CASE("every fact has a name of its own, releases in order, a source, and a text without a full stop") {
  std::set<std::string_view> names;
  for (const docker::EngineFact& fact : docker::kEngineFactRows) {
    CAPTURE(fact.name);
    CHECK(names.insert(fact.name).second);
    CHECK_FALSE(docker::is_empty(fact.in[0]));
    for (std::size_t i = 1; i < fact.in.size(); ++i)
      CHECK((docker::is_empty(fact.in[i]) || fact.in[i - 1].until < fact.in[i].from));
    CHECK(fact.source.starts_with("https://"));
    CHECK_FALSE(fact.what.ends_with('.'));
    CHECK_FALSE(fact.cure.ends_with('.'));
  }
}

TEST_CASE("clients of the API: a tag that moves on to a mended release is none") {
  for (const char* old :
       {"traefik:v3.5.0", "traefik:3.5", "traefik:v3.6.0", "traefik:v2.10", "traefik:1.7-alpine",
        "docker.io/library/traefik:v3.0", "registry.example/traefik:v3.5", "ghcr.io/traefik/traefik:v3.5",
        "docker:24-cli", "portainer/portainer-ce:2.33.4", "containrrr/watchtower", "crazymax/swarm-cronjob:1.12.0"}) {
    CAPTURE(old);
    CHECK(docker::api_client(old) != nullptr);
  }
  for (const char* fine : {"traefik", "traefik:v3", "traefik:v3.6", "traefik:v2.11", "traefik:v3.6.1", "traefik:latest",
                           "registry.example/shop/traefik:v3.5", "docker:28", "docker:cli",
                           "portainer/portainer-ce:2.36.0", "not an image"}) {
    CAPTURE(fine);
    CHECK(docker::api_client(fine) == nullptr);
  }
}

}  // namespace planner::test::engine_facts_test
