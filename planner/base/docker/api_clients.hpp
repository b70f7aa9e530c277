#pragma once
// Programs in containers that speak to Docker Engine in a version of its API that newer engines refuse. Which engine
// refuses which version: engine_facts.hpp.
#include <array>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/docker/release.hpp"

namespace planner::docker {

struct ApiClient {
  std::string_view image;      // its path in Docker Hub
  std::array<Releases, 2> in;  // releases of the program that speak no later version than
  int speaks = 0;              // 1.N
  std::string_view effect;     // when the engine refuses it
  std::string_view mended;     // the releases that speak what the engine speaks; empty: none
  std::string_view source;
};

std::span<const ApiClient> api_clients();

/// The client in an image such as "traefik:v3.5". Returns null if it is not known, and for a tag that moves on to
/// releases which are mended, such as "v3".
const ApiClient* api_client(std::string_view image);

struct MovingTag {
  const ApiClient* client = nullptr;
  std::string mended;  // the releases under that tag that are fixed: "2.11.31 or later"
};

/// For a tag that has named both old and mended releases, such as "v2.11" or "latest"; nullopt for any other.
std::optional<MovingTag> moving_tag(std::string_view image);

}  // namespace planner::docker
