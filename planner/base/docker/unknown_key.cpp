#include "planner/base/docker/unknown_key.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/text/nearest.hpp"

namespace planner::docker {
namespace {

bool is_known(const std::string& path) {
  const ComposeKey* key = find_compose_key(path);
  return key != nullptr && key->since != kNever;
}

/// Without its last part; empty at the top.
std::string_view parent_of(std::string_view path) {
  const std::size_t dot = path.rfind('.');
  return dot == std::string_view::npos ? std::string_view() : path.substr(0, dot);
}

bool is_object_section(std::string_view name) {
  constexpr std::array<std::string_view, 5> sections{"configs", "networks", "secrets", "services", "volumes"};
  return std::ranges::find(sections, name) != sections.end();
}

/// A service, or a whole section, that is indented too far.
std::string indented_too_far(const KeyPlace& place, std::string_view key, const yaml::YamlValue& value) {
  if (place.pattern != "services.*") return {};
  const std::string_view service = place.path.substr(std::string_view("services.").size());
  if (value.find("image") != nullptr || value.find("build") != nullptr)
    return fmt::format("{0} is a service: indent it like {1}", key, service);
  if (is_object_section(service)) return fmt::format("{} belongs to the top level: do not indent it", service);
  return {};
}

/// Looks in the mappings around the place, then in those inside it.
std::string other_place(const KeyPlace& place, std::string_view key) {
  std::string_view pattern = place.pattern, path = place.path;
  while (!pattern.empty()) {
    pattern = parent_of(pattern);
    path = parent_of(path);
    if (pattern.ends_with("[]") || pattern == "services" || pattern.empty()) break;
    if (is_known(fmt::format("{}.{}", pattern, key))) return fmt::format("move it to {}", path);
  }
  const std::string prefix = std::string(place.pattern) + ".";
  const std::string end = "." + std::string(key);
  for (const std::span<const ComposeKey> table : compose_keys())
    for (const ComposeKey& known : table) {
      if (known.since == kNever || !known.path.starts_with(prefix) || !known.path.ends_with(end)) continue;
      if (known.path.find(".rollback_config.") != std::string_view::npos) continue;  // update_config has the same keys
      const std::string_view middle = known.path.substr(prefix.size(), known.path.size() - prefix.size() - end.size());
      if (!middle.empty() && middle.find_first_of("*[") == std::string_view::npos)
        return fmt::format("move it to {}", middle);
    }
  return {};
}

std::string_view near_name(std::string_view pattern, std::string_view key) {
  const std::string prefix = pattern.empty() ? "" : std::string(pattern) + ".";
  std::vector<std::string_view> names;
  for (const std::span<const ComposeKey> table : compose_keys())
    for (const ComposeKey& known : table) {
      if (known.since == kNever || !known.path.starts_with(prefix)) continue;
      const std::string_view name = known.path.substr(prefix.size());
      if (name.find_first_of(".*[") == std::string_view::npos) names.push_back(name);
    }
  return text::nearest(key, names);
}

}  // namespace

text::Statement cure_of_unknown_key(const KeyPlace& place, std::string_view key, const yaml::YamlValue& value) {
  for (std::string cure : {indented_too_far(place, key, value), other_place(place, key)})
    if (!cure.empty()) return cure;
  return text::Statement().with_guess(near_name(place.pattern, key));
}

}  // namespace planner::docker
