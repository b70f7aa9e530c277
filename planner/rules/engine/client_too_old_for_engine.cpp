// Programs that speak an old version of the engine's API.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "planner/docker/api_clients.hpp"
#include "planner/docker/engine_facts.hpp"
#include "planner/docker/template.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/service_words.hpp"
#include "planner/rules/stack_pins.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::client_too_old_for_engine {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  traefik:
    image: traefik:v3.5
    command: [--providers.swarm=true]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy:
      placement:
        constraints: [node.role == manager]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  traefik:
    image: traefik:v3.6
    command: [--providers.swarm=true]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy:
      placement:
        constraints: [node.role == manager]
)"}};

struct Limit {
  const docker::EngineFact& fact;
  int oldest = 0;  // the engine takes API 1.N and later
};

constexpr Limit kLimits[] = {{docker::engine_fact("api-from-1.44"), 44},
                             {docker::engine_fact("api-from-1.40"), 40},
                             {docker::engine_fact("api-from-1.24"), 24}};

struct Refused {
  docker::Holds holds = docker::Holds::no;
  int oldest = 0;
  const model::EngineGroup* engine = nullptr;  // null: not stated
};

/// Whether an engine refuses API 1.`speaks`. Where the version leaves it open, only what the newest engine does counts.
Refused refused(int speaks, bool on_managers, std::span<const model::EngineGroup> engines) {
  Refused result;
  for (const Limit& limit : kLimits) {
    if (speaks >= limit.oldest) continue;
    const model::EngineGroup* engine =
        on_managers ? docker::worst_manager(limit.fact, engines) : docker::worst(limit.fact, engines);
    const docker::Holds holds = docker::holds(limit.fact, engine == nullptr ? "" : engine->version);
    if (holds == docker::Holds::perhaps && docker::is_over(limit.fact)) continue;
    if (holds > result.holds) result = {holds, limit.oldest, engine};
  }
  return result;
}

bool uses_engine(const stackfile::StackFileService& service, const std::vector<std::string>& words) {
  return std::ranges::any_of(service.mounts, [](const auto& m) { return m.source.ends_with("/docker.sock"); }) ||
         std::ranges::any_of(words, [](const std::string& word) {
           return word.starts_with("docker_host=") || word.starts_with("--providers.swarm") ||
                  word.starts_with("--providers.docker");
         });
}

/// N of `DOCKER_API_VERSION=1.N`, which Docker's own library obeys.
std::optional<int> stated_version(const std::vector<std::string>& words) {
  constexpr std::string_view name = "docker_api_version=1.";
  for (const std::string& word : words) {
    int minor = 0;
    if (!word.starts_with(name)) continue;
    const char* end = word.data() + word.size();
    if (const auto [at, error] = std::from_chars(word.data() + name.size(), end, minor);
        error == std::errc() && at == end)
      return minor;
  }
  return std::nullopt;
}

std::string engine_of(const Refused& refused) {
  if (refused.engine == nullptr || refused.engine->version.empty()) return "engines since 29 take";
  return fmt::format("engine {} takes", refused.engine->version);
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const stackfile::StackFileService& service = in.service;
  if (!service.image) return {};
  const std::vector<std::string> words = words_of(in.written.value);
  const std::optional<int> stated = stated_version(words);
  const docker::ApiClient* client = docker::api_client(docker::default_of(service.image->text).value_or(""));
  if ((client == nullptr && !stated) || !uses_engine(service, words)) return {};
  const int speaks = client != nullptr ? client->speaks : *stated;
  const Refused by = refused(speaks, held_to_role(service, "manager") != nullptr, in.layout.engines);
  if (by.holds == docker::Holds::no) return {};
  const std::string cure = client == nullptr        ? "remove DOCKER_API_VERSION: then the two agree on a version"
                           : client->mended.empty() ? "use another program, or a maintained fork of it"
                                                    : fmt::format("use {} or later", client->mended);
  return {{.severity = by.holds == docker::Holds::yes ? text::Severity::error : text::Severity::warning,
           .message = fmt::format("services.{}: {} speaks version 1.{} of Docker's API, and {} 1.{} or later: {}",
                                  service.name, text::shortened(service.image->text), speaks, engine_of(by), by.oldest,
                                  client != nullptr ? client->effect : "each of its requests is refused"),
           .where = service.image->where,
           .help = cure}};
}

}  // namespace

extern const Rule rule{
    .name = "client-too-old-for-engine",
    .severity = text::Severity::error,
    .wider = true,
    .running = true,
    .summary = "Traefik, Portainer or another program that newer engines refuse to speak with",
    .why =
        "Engine 29.0 refuses programs that speak a version of its API before 1.44, since 29.3 before 1.40. Traefik "
        "before 3.6.1 asks with 1.24: after the upgrade of the engines it starts, finds 0 services, and every request "
        "gets 404. swarmplan knows the releases of Traefik, Portainer, Watchtower, swarm-cronjob and the image docker, "
        "and reads DOCKER_API_VERSION. The finding is an error where the spec says that the engine is such a one, and "
        "a warning where it says nothing of it.\n"
        "Source: https://docs.docker.com/engine/release-notes/29/#breaking-changes, "
        "https://github.com/traefik/traefik/issues/12253",
    .fix =
        "Upgrade the program before the engines. Until then DOCKER_MIN_API_VERSION=1.24 in the environment of dockerd "
        "lets it in.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::client_too_old_for_engine
