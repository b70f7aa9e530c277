#pragma once
// The user's service that a recipe replaces. Its values stay as they are written, so variables stay variables.
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::recipes {

/// Remembers which of its settings were asked for, so that the others can be named.
class OldService {
 public:
  /// Merges the service of this name over the files. Keeps a reference to them.
  OldService(std::string name, std::span<const yaml::YamlValue> files);

  const std::string& name() const { return name_; }
  /// With the keys that are not taken yet.
  model::Service service() const;

  /// Each of these removes what it returns. Lists and mappings are empty if the service lacks them.
  std::optional<yaml::YamlValue> take(std::string_view key);
  std::optional<std::string> take_variable(std::string_view name);
  yaml::YamlValue take_labels();  // of the container and of the service, as one mapping
  std::vector<std::string> take_command();
  /// The mounts for which `wanted` holds, given the path in the container.
  std::vector<yaml::YamlValue> take_mounts(const std::function<bool(std::string_view target)>& wanted);

  /// Notes a setting that was taken and then found to be of no use: "the flag --bind".
  void pass_over(std::string what) { passed_over_.push_back(std::move(what)); }

  /// What nobody has taken, and may matter: "the variable TZ".
  std::vector<std::string> left_over() const;

  /// The last definition below a top-level key such as `networks`; null if no file has one.
  const yaml::YamlValue* definition(std::string_view kind, std::string_view name) const;

  /// The `version` of the first file; nullopt if it has none.
  std::optional<std::string> version() const;

 private:
  std::string name_;
  std::span<const yaml::YamlValue> files_;
  yaml::YamlValue keys_;
  std::vector<std::string> passed_over_;
};

/// Of a mount, a secret or a config, in the short or the long form: the volume or the object, and the path.
std::string source_of(const yaml::YamlValue& entry);
std::string target_of(const yaml::YamlValue& entry);

}  // namespace planner::recipes
