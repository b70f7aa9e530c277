// Programs that speak an old version of the engine's API.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "planner/base/docker/api_clients.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/traefik/traefik_flags.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::client_too_old_for_engine {
namespace {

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

bool uses_engine(const model::Service& service) {
  const std::vector<traefik::Flag> flags = traefik::flags_of(service);
  return std::ranges::any_of(service.volumes, [](const auto& m) { return m.source->ends_with("/docker.sock"); }) ||
         std::ranges::any_of(
             service.env,
             [](const model::Pair& each) { return each.name == "DOCKER_HOST" && each.has_value(); }) ||
         traefik::enables(flags, "providers.swarm") || traefik::enables(flags, "providers.docker");
}

/// N of `DOCKER_API_VERSION=1.N`, which Docker's own library obeys.
std::optional<int> stated_version(const model::Service& service) {
  constexpr std::string_view major = "1.";
  for (const auto& [name, value] : service.env) {
    int minor = 0;
    if (name != "DOCKER_API_VERSION" || !value->starts_with(major)) continue;
    const char* end = value->data() + value->size();
    if (const auto [at, error] = std::from_chars(value->data() + major.size(), end, minor);
        error == std::errc() && at == end)
      return minor;
  }
  return std::nullopt;
}

std::string engine_of(const Refused& refused) {
  if (refused.engine == nullptr || refused.engine->version.empty()) return "Docker Engine 29 and later need";
  return fmt::format("Docker Engine {} needs", refused.engine->version);
}

/// A service keeps the digest that its tag had at the deploy. A new deploy gets a mended release, so this is reported
/// only where the engine is known to refuse the old ones.
std::vector<text::Finding> check_moving_tag(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::optional<docker::MovingTag> tag = docker::moving_tag(service.image.value_or(""));
  if (!tag || !uses_engine(service)) return {};
  const Refused by = refused(tag->client->speaks, held_to_role(service, "manager") != nullptr, in.layout.engines);
  if (by.holds != docker::Holds::yes) return {};
  return {
      {.severity = text::Severity::warning,
       .message = text::in_service(
           service.name, {fmt::format("a running service keeps the image of its last deploy, so {} may still use "
                                      "version 1.{} of Docker's API, and {} 1.{} or later",
                                      text::shortened(*service.image), tag->client->speaks, engine_of(by), by.oldest),
                          fmt::format("then {}", tag->client->effect)}),
       .where = service.image.where,
       .help = fmt::format("check that this is {}, and write the release in the tag", tag->mended)}};
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  if (!service.image.is_given()) return {};
  const std::optional<int> stated = stated_version(service);
  const docker::ApiClient* client = docker::api_client(service.image.value_or(""));
  if (client == nullptr && !stated) return check_moving_tag(in);
  if (!uses_engine(service)) return {};
  const int speaks = client != nullptr ? client->speaks : *stated;
  const Refused by = refused(speaks, held_to_role(service, "manager") != nullptr, in.layout.engines);
  if (by.holds == docker::Holds::no) return {};
  const std::string cure = client == nullptr        ? "remove DOCKER_API_VERSION: then the two agree on a version"
                           : client->mended.empty() ? "use another program, or a maintained fork of it"
                                                    : fmt::format("upgrade to {}", client->mended);
  return {{.severity = by.holds == docker::Holds::yes ? text::Severity::error : text::Severity::warning,
           .message = text::in_service(service.name,
                                       {fmt::format("{} uses version 1.{} of Docker's API, and {} 1.{} or later",
                                                    text::shortened(*service.image), speaks, engine_of(by), by.oldest),
                                        client != nullptr ? client->effect : "each of its requests is refused"}),
           .where = service.image.where,
           .help = cure}};
}

}  // namespace planner::rules::client_too_old_for_engine
