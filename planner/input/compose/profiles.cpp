#include "planner/input/compose/profiles.hpp"

#include <algorithm>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/env_file.hpp"

namespace planner::compose {
namespace {

constexpr std::string_view kProfilesVariable = "COMPOSE_PROFILES";

std::vector<std::string> names_in(std::string_view text) {
  std::vector<std::string> names = docker::split_options(text);
  for (std::string& name : names) {
    name.erase(0, std::min(name.find_first_not_of(' '), name.size()));
    name.erase(name.find_last_not_of(' ') + 1);
  }
  return names;
}

}  // namespace

Profiles find_profiles(Conversion& conversion) {
  if (const auto& given = conversion.inputs.variables)
    if (const auto found = given->find(kProfilesVariable); found != given->end())
      return {.names = names_in(found->second), .given = true};
  Profiles profiles{.file = conversion.dot_env()};
  const model::FileReading reading = conversion.read_env(profiles.file);
  if (!reading.text) return profiles;
  for (const docker::EnvLine& line : docker::read_env_file(*reading.text).lines)
    if (line.name == kProfilesVariable && line.value) profiles.names = names_in(*line.value);
  return profiles;
}

bool is_chosen(const Profiles& profiles, std::string_view profile) {
  return std::ranges::any_of(profiles.names, [&](const std::string& name) { return name == "*" || name == profile; });
}

}  // namespace planner::compose
