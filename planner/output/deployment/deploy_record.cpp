#include "planner/output/deployment/deploy_record.hpp"

#include <fmt/format.h>

#include "planner/base/docker/passwords.hpp"

namespace planner::deployment {
namespace {

std::string flat_text(const yaml::YamlValue& value) {
  std::string text = value.text;
  for (const yaml::YamlValue& item : value.items) text += flat_text(item) + "\n";
  for (const yaml::YamlField& entry : value.entries) text += fmt::format("{}:{}\n", entry.key, flat_text(entry.value));
  return text;
}

void add_settings(const yaml::YamlValue& mapping, Settings& settings) {
  for (const yaml::YamlField& entry : mapping.entries) {
    if (entry.key == "deploy" || entry.key == "placement")
      add_settings(entry.value, settings);
    else if (entry.key == "environment" && entry.value.is_mapping())
      for (const yaml::YamlField& variable : entry.value.entries)
        settings[kVariableSetting + variable.key] = variable.value.text;
    else if (entry.key == "environment")
      for (const yaml::YamlValue& line : entry.value.items)
        settings[kVariableSetting + line.text.substr(0, line.text.find('='))] = line.text;
    else if (entry.key != "services" && entry.key != "version" && entry.key != "x-required")
      settings[entry.key] += flat_text(entry.value);
  }
}

}  // namespace

std::string checksum_of_source(std::string_view bytes, text::ImageLines images) {
  const std::string text = text::without_comments(bytes, images);
  return text::source_checksum(docker::masked(text, docker::passwords_in_file(text)));
}

Settings settings_in(const yaml::YamlValue& mapping) {
  Settings settings;
  add_settings(mapping, settings);
  for (auto& [name, text] : settings)  // ${NAME?} means the same as ${NAME} to the deploy.
    for (std::size_t at = text.find("?}"); at != std::string::npos; at = text.find("?}", at + 1)) text.erase(at, 1);
  return settings;
}

}  // namespace planner::deployment
