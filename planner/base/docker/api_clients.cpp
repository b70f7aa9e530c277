#include "planner/base/docker/api_clients.hpp"

#include <algorithm>
#include <optional>

#include "planner/base/docker/image_name.hpp"

namespace planner::docker {
namespace {

constexpr std::string_view kNoRoutes = "it finds no service, and every request gets 404";
constexpr std::string_view kNoEnvironment = "it cannot show or change the Swarm";
constexpr std::string_view kNoCommand = "each of its commands fails";
constexpr std::string_view kTraefik = "https://github.com/traefik/traefik/issues/12253";
constexpr std::string_view kPortainer = "https://github.com/portainer/portainer/issues/12934";
constexpr std::string_view kMatrix = "https://docs.docker.com/reference/api/engine/#api-version-matrix";

constexpr ApiClient kClients[] = {
    {"library/traefik",
     {{{{}, {2, 11, 31}}, {{3, 0, 0}, {3, 6, 1}}}},
     24,
     kNoRoutes,
     "3.6.1 or later, or 2.11.31 or a later 2.x",
     kTraefik},
    {"portainer/portainer-ce",
     {{{{}, {2, 33, 5}}, {{2, 34, 0}, {2, 36, 0}}}},
     41,
     kNoEnvironment,
     "2.36 or later, or 2.33.5 or a later 2.33.x",
     kPortainer},
    {"portainer/portainer-ee",
     {{{{}, {2, 33, 5}}, {{2, 34, 0}, {2, 36, 0}}}},
     41,
     kNoEnvironment,
     "2.36 or later, or 2.33.5 or a later 2.33.x",
     kPortainer},
    {"crazymax/swarm-cronjob",
     {{{{}, {1, 13, 0}}}},
     12,
     "it ends at once, and no job runs",
     "1.13 or later",
     "https://github.com/crazy-max/swarm-cronjob/issues/307"},
    {"containrrr/watchtower",
     {{{{}, kAfterAll}}},
     25,
     "it ends at once and updates nothing",
     "",
     "https://github.com/containrrr/watchtower/issues/2124"},
    {"library/docker", {{{{}, {21, 0, 0}}}}, 41, kNoCommand, "25 or later", kMatrix},
    {"library/docker", {{{{23, 0, 0}, {24, 0, 0}}}}, 42, kNoCommand, "25 or later", kMatrix},
    {"library/docker", {{{{24, 0, 0}, {25, 0, 0}}}}, 43, kNoCommand, "25 or later", kMatrix},
};

}  // namespace

std::span<const ApiClient> api_clients() { return kClients; }

const ApiClient* api_client(std::string_view image) {
  const std::optional<ImageName> name = parse_image_name(image);
  if (!name) return nullptr;
  const std::string path = hub_path(*name);
  const std::string_view tag = name->tag;
  const std::optional<Releases> releases = parse_releases(tag.substr(tag.starts_with('v') ? 1 : 0));
  for (const ApiClient& client : kClients) {
    if (client.image != path) continue;
    if (client.mended.empty()) return &client;
    if (releases && std::ranges::any_of(client.in, [&](const Releases& range) {
          return range.from <= releases->from && releases->until <= range.until;
        }))
      return &client;
  }
  return nullptr;
}

std::optional<MovingTag> moving_tag(std::string_view image) {
  const std::optional<ImageName> name = parse_image_name(image);
  if (!name || api_client(image) != nullptr) return std::nullopt;
  const std::string path = hub_path(*name);
  const std::string_view tag = name->tag;
  const std::optional<Releases> releases = parse_releases(tag.substr(tag.starts_with('v') ? 1 : 0));
  for (const ApiClient& client : kClients) {
    if (client.image != path) continue;
    if (tag.empty() || tag == "latest") return MovingTag{&client, std::string(client.mended)};
    std::optional<Release> mended;
    for (const Releases& range : client.in)
      if (releases && range.from < releases->until && releases->from < range.until) mended = range.until;
    if (mended) return MovingTag{&client, write_release(*mended) + " or later"};
  }
  return std::nullopt;
}

}  // namespace planner::docker
