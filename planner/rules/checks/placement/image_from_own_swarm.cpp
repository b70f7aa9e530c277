// Reports images that come from a registry which can be lost together with the tasks that need it.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/own_registries.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::image_from_own_swarm {
namespace {

bool keeps_images_in_bucket(const model::Service& registry) {
  return std::ranges::any_of(registry.env, [](const model::Pair& variable) {
    if (!variable.has_value()) return false;
    return variable.name == "REGISTRY_STORAGE_S3_BUCKET" || variable.name == "REGISTRY_STORAGE_GCS_BUCKET" ||
           variable.name == "REGISTRY_STORAGE_AZURE_CONTAINER";
  });
}

/// Returns true if the registry has several tasks, and all of them have the same images.
bool outlives_a_node(const model::Service& registry, const stackfile::DataPlaces& places) {
  if (!registry.is_global() && registry.count() < 2) return false;
  return keeps_images_in_bucket(registry) || places.of(registry).reach == stackfile::DataReach::all;
}

std::string source_words(const stackfile::OwnRegistry& registry) {
  if (registry.service == nullptr) return fmt::format("a registry on the nodes themselves ({})", registry.address);
  const std::string& name = registry.service->declared_name();
  if (registry.guessed) return fmt::format("{}, which may be {} in this Swarm", registry.address, name);
  return name + " in this Swarm";
}

text::Finding finding_on(const stackfile::OwnRegistry& registry, const std::vector<const model::Service*>& users,
                         bool fragile) {
  std::vector<std::string> names;
  names.reserve(users.size());
  for (const model::Service* user : users) names.push_back(user->declared_name());
  // The per-zone copies of one service have the same declared name.
  names.erase(std::unique(names.begin(), names.end()), names.end());
  const std::string source = source_words(registry);
  return {.severity = fragile ? text::Severity::warning : text::Severity::info,
          .message = {fmt::format("the image of {} comes from {}", text::enumerate(names), source),
                      "while that registry is down, a task cannot start on a node that does not have the image yet"},
          .where = users.front()->image.where,
          .place = users.front()->name,
          .help =
              "keep the images in a registry outside the Swarm. Until then, pull them on every node after each "
              "deploy",
          .bearing = {.kind = text::Bearing::Kind::condition,
                      .clause = "every node has the image of {}, or can still pull it from " + source,
                      .services = names}};
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::OwnRegistries registries(in.stack.services);
  std::map<std::string, std::pair<stackfile::OwnRegistry, std::vector<const model::Service*>>> by_address;
  for (const model::Service& service : in.stack.services) {
    if (service.is_global() || model::is_run_once(service)) continue;  // The tasks of such services never move.
    if (const std::optional<stackfile::OwnRegistry> registry = registries.of(service))
      by_address.try_emplace(registry->address, *registry, 0).first->second.second.push_back(&service);
  }
  if (by_address.empty()) return {};
  const stackfile::DataPlaces places = data_places(in);
  std::vector<text::Finding> findings;
  for (const auto& [address, found] : by_address) {
    const auto& [registry, users] = found;
    const bool fragile =
        registry.service != nullptr && !registry.guessed && !outlives_a_node(*registry.service, places);
    findings.push_back(finding_on(registry, users, fragile));
  }
  return findings;
}

}  // namespace planner::rules::image_from_own_swarm
