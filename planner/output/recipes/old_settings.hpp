#pragma once
// Splits the user's service into its single settings. Variables of the deploy stay as they are written.
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::recipes {

struct OldSetting {
  /// What has no kind of its own is a key. An option is a part of the command, and only a recipe can tell them apart.
  enum class Kind { key, network, port, variable, label, option, mount, secret, config };

  Kind kind = Kind::key;
  std::string name;                  // a mount has its target here, and a nested key its path: "deploy.placement"
  std::vector<std::string> path;     // the keys that lead from the service to the value, or to the list that has it
  yaml::YamlValue value;             // a network has its aliases here
  std::string env_file{};            // set for a variable whose value comes from this file
  std::vector<std::string> words{};  // the words of an option

  /// The path in the container of a mount, a secret or a config. It is empty for other kinds.
  std::string target() const;
};

/// Returns the text of a file that the stack names, or nullopt if it cannot be read.
using ReadEnvFile = std::function<std::optional<std::string>(const std::string& path)>;

struct OldSettings {
  std::vector<OldSetting> all;
  std::vector<std::string> unread_files;  // the env files whose variables are not known
};

/// Every part of the service is in exactly one setting. `service` comes from the merged stack files.
OldSettings settings_of(const yaml::YamlValue& service, const ReadEnvFile& read);

/// The volume, secret or config that an entry names, in the short or the long form.
std::string source_of(const yaml::YamlValue& entry);

}  // namespace planner::recipes
