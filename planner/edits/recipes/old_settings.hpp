#pragma once
// Splits a service of a stack file into single settings, such as one port or one environment variable. When swarmplan
// replaces this "old" service with a highly available stack, each setting is copied or reported separately. References
// such as ${NAME} are not interpolated.
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::recipes {

struct OldSetting {
  /// `key` covers every YAML key that has no kind of its own. An `option` is a command-line option of the server;
  /// settings_of never returns one, because only code that knows the server can split its command.
  enum class Kind { key, network, port, variable, label, option, mount, secret, config };

  Kind kind = Kind::key;
  /// A variable, label, network, secret or config has its own name. A mount is named by its target, a port by its text
  /// ("80:8080") or its `target`, and a key by its dotted `path` ("deploy.placement").
  std::string name;
  /// These YAML keys lead from the service to the value, or to the list that contains the value.
  std::vector<std::string> path;
  /// The value of a network is its list of aliases.
  yaml::YamlValue value;
  /// If the setting is a variable from an env file, this names that file. Otherwise it is empty.
  std::string env_file{};
  /// An option was written as these command-line words.
  std::vector<std::string> words{};

  /// Returns the container path of a mount, a secret or a config, and "" for other kinds.
  std::string target() const;
};

/// Returns the text of a file that the stack names, or nullopt if it cannot be read.
using ReadEnvFile = std::function<std::optional<std::string>(const std::string& path)>;

struct OldSettings {
  std::vector<OldSetting> all;
  /// These env files could not be read, so their variables are unknown.
  std::vector<std::string> unread_files;
};

/// Splits `service`, which comes from the merged stack files. Each of its values ends up in exactly one setting.
OldSettings settings_of(const yaml::YamlValue& service, const ReadEnvFile& read);

/// Returns the source of an item of a service's `volumes`, `secrets` or `configs`, in the short or the long syntax.
std::string source_of(const yaml::YamlValue& entry);

}  // namespace planner::recipes
