#pragma once
// Tracks the settings of a user's service while a recipe, a tested and highly available stack file, is adapted to
// replace it. The adapting code "takes" a setting only if it copies the setting or the recipe already has the same
// effect. The remaining settings are reported to the user, so an unknown setting cannot get lost. An OldSetting is one
// port, mount, variable or the like, and its Kind says which.
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/edits/recipes/old_settings.hpp"

namespace planner::recipes {

class OldService {
 public:
  /// The kinds are `network`, `port`, `variable`, `label`, `mount`, `secret`, `config`, `option` (of the server's
  /// command line), and `key` for any other YAML key.
  using Kind = OldSetting::Kind;

  /// `stack` is the YAML tree of the merged stack files and must outlive this object. `service` is an entry under its
  /// `services`, and `read` loads the service's env files.
  OldService(const yaml::YamlValue& stack, const yaml::YamlField& service, const ReadEnvFile& read);

  const std::string& name() const { return service_.name; }
  /// service() and as_read() return the complete original service, even after settings are taken. service() has it as
  /// parsed fields, and as_read() as separate settings.
  const model::Service& service() const { return service_; }
  const OldSettings& as_read() const { return as_read_; }

  /// Returns the settings that have not been taken.
  std::span<const OldSetting> remaining() const { return remaining_; }
  /// Returns null if no such setting remains. A mount is named by its target, and a nested key by its path, such as
  /// "deploy.placement".
  const OldSetting* find(Kind kind, std::string_view name) const;

  /// The take functions remove the matching settings from remaining() and return them.
  std::optional<OldSetting> take(Kind kind, std::string_view name);
  std::vector<OldSetting> take_all(Kind kind);
  std::vector<OldSetting> take_if(const std::function<bool(const OldSetting&)>& wanted);

  /// Puts a setting that the recipe cannot use back into remaining().
  void leave(OldSetting setting) { remaining_.push_back(std::move(setting)); }
  /// Adds a command-line option, originally written as `words`, to remaining(). `name` is empty for words that name no
  /// option, such as a positional argument.
  void leave_option(std::string name, std::string value, std::vector<std::string> words);

  /// Must be called for each variable whose value is written into the new stack file. It records whether the value came
  /// from an env file, where the user meant it to stay.
  void note_copy_of(const OldSetting& variable) { has_copied_env_value_ |= !variable.env_file.empty(); }
  /// Returns true if note_copy_of was called for a variable from an env file.
  bool has_copied_env_value() const { return has_copied_env_value_; }

  /// Returns the definition of `name` under a top-level key such as `networks`, or null if no file has one.
  const yaml::YamlValue* definition(std::string_view section, std::string_view name) const;

  /// Returns the top-level `version` of the stack files, or nullopt if they have none.
  std::optional<std::string> version() const;

 private:
  const yaml::YamlValue* stack_;
  model::Service service_;
  OldSettings as_read_;
  std::vector<OldSetting> remaining_;
  bool has_copied_env_value_ = false;
};

}  // namespace planner::recipes
