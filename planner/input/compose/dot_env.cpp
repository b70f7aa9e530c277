// The .env file next to the compose files: Compose takes variables and COMPOSE_PROFILES from it, docker stack deploy
// ignores it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

constexpr std::string_view kProfilesVariable = "COMPOSE_PROFILES";

std::vector<std::string> profiles_in(std::string_view text) {
  std::vector<std::string> names = docker::split_options(text);
  for (std::string& name : names) {
    name.erase(0, std::min(name.find_first_not_of(' '), name.size()));
    name.erase(name.find_last_not_of(' ') + 1);
  }
  return names;
}

/// Says whether the values of the file change a text, for each variable that the tree shows.
struct DotEnvEffects {
  const model::Variables &without, &with;
  std::map<std::string, bool> changes = {};

  void look_below(const yaml::YamlValue& value) {
    const docker::Template parts = open_parts(value);
    for (const std::string& name : docker::names_in(parts))
      changes[name] |= docker::evaluate(parts, without).text != docker::evaluate(parts, with).text;
    for (const yaml::YamlValue& item : value.items) look_below(item);
    for (const yaml::YamlField& entry : value.entries) {
      if (entry.value.is_null()) changes[entry.key] = true;  // A bare name gets the value of that variable.
      look_below(entry.value);
    }
  }

  bool may_change(const std::string& name) const { return !changes.contains(name) || changes.at(name); }
};

/// Finds the settings of the services that use a variable of the file.
struct DotEnvUsers {
  const std::string& stack;
  model::DotEnv& env;
  model::VariableNames seen = {};

  void add(const std::string& service, const std::string& path, const std::string& variable) {
    if (!std::ranges::binary_search(env.names, variable)) return;
    seen.insert(variable);
    env.settings.push_back({stack, service, path});
  }

  void look_below(const std::string& service, const std::string& path, const yaml::YamlValue& value) {
    for (const std::string& variable : docker::names_in(open_parts(value))) add(service, path, variable);
    for (const yaml::YamlValue& item : value.items) look_below(service, path, item);
    const bool has_settings = path == "environment" || path == "deploy" || path == "deploy.placement";
    for (const yaml::YamlField& entry : value.entries) {
      const std::string inner = has_settings ? path + "." + entry.key : path;
      if (path == "environment" && entry.value.is_null()) add(service, inner, entry.key);
      look_below(service, inner, entry.value);
    }
  }

  /// A variable that no service shows, such as the name of a volume, may change any setting.
  void look_at(const yaml::YamlValue& services) {
    for (const yaml::YamlField& service : services.entries)
      for (const yaml::YamlField& entry : service.value.entries) look_below(service.key, entry.key, entry.value);
    if (seen.size() < env.names.size()) env.settings.push_back({stack, "", ""});
  }
};

}  // namespace

model::DotEnv find_dot_env(Conversion& conversion, const yaml::YamlValue& root) {
  model::DotEnv result{conversion.dot_env(), {}};
  std::set<std::string, std::less<>> used = conversion.variables;
  const model::FileReading reading = used.empty() ? model::FileReading{} : conversion.read_env(result.file);
  if (!reading.text) return {};
  const model::Variables& known = conversion.scope->known;
  model::Variables with_file = known;
  for (const docker::EnvLine& line : docker::read_env_file(*reading.text).lines) {
    if (!line.value || known.contains(line.name) || conversion.unresolved.contains(line.name)) continue;
    with_file[line.name] = *line.value;
    if (used.erase(line.name) > 0) result.names.push_back(line.name);
  }
  DotEnvEffects effects{known, with_file};
  effects.look_below(root);
  for (const model::FixedVariable& fixed : conversion.outside.fixed) effects.changes[fixed.name] = true;
  std::erase_if(result.names, [&](const std::string& name) { return !effects.may_change(name); });
  if (result.names.empty()) return {};
  std::ranges::sort(result.names);
  DotEnvUsers{conversion.stack, result}.look_at(*root.get("services"));
  conversion.changes.push_back(
      {model::ComposeChange::Kind::left_out,
       result.file,
       {},
       ".env",
       fmt::format("Compose takes {} from it, docker stack deploy does not: name it as env_file in the spec, "
                   "or export its variables before each deploy",
                   fmt::join(result.names, ", "))});
  return result;
}

Profiles find_profiles(Conversion& conversion) {
  fix_variables(conversion, {}, {std::string(kProfilesVariable)}, "services.profiles");
  const model::Variables& given = conversion.scope->known;
  if (const auto found = given.find(kProfilesVariable); found != given.end())
    return {.names = profiles_in(found->second), .given = true};
  Profiles profiles{.file = conversion.dot_env()};
  const model::FileReading reading = conversion.read_env(profiles.file);
  if (!reading.text) return profiles;
  if (!reading.why.empty())
    conversion.errors.push_back({.rule = "invalid-syntax",
                                 .message = fmt::format("profiles: {} cannot be read: {}", profiles.file, reading.why),
                                 .file = conversion.source.files.back(),
                                 .help = reading.fix,
                                 .has_lines = true});
  for (const docker::EnvLine& line : docker::read_env_file(*reading.text).lines)
    if (line.name == kProfilesVariable && line.value) profiles.names = profiles_in(*line.value);
  return profiles;
}

bool is_chosen(const Profiles& profiles, std::string_view profile) {
  return std::ranges::any_of(profiles.names, [&](const std::string& name) { return name == "*" || name == profile; });
}

}  // namespace planner::compose
