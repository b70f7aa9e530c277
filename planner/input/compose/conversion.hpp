#pragma once
// The state that all conversion steps share: paths, input files, changes and errors.
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/value_forms.hpp"
#include "planner/base/model/compose.hpp"
#include "planner/base/model/hazard.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/size_limits.hpp"

namespace planner::compose {

using text::folder_of;

using Scope = std::shared_ptr<const text::VariableScope>;

/// A file that `include` or `extends` names. It may have another folder and other variables than the stack.
struct FollowedFile {
  std::string path, folder;  // Both begin at the spec. The paths in the file begin at `folder`.
  Scope scope;
  model::ComposeFile::NamedBy named_by = model::ComposeFile::NamedBy::include;
  std::string text = {};
};

struct Conversion {
  const model::InputFiles& inputs;
  std::string stack;            // name of the stack
  std::string spec_folder;      // as messages show it, ending in a slash; empty for the working directory
  std::string project_folder;   // where paths in compose files start, relative to the spec's folder
  bool on_hosts = false;        // the plan is decentralized: Compose reads the result, not docker stack deploy
  bool as_written = false;      // the files mean what docker stack deploy makes of them, and not what Compose does
  bool is_given = false;        // The command line names the files, so the result is judged and never deployed.
  bool docker_refuses = false;  // A file that is read as written has something that Docker's client refuses.
  bool has_references = false;  // A file has `include` or `extends`.
  Scope scope = std::make_shared<const text::VariableScope>();
  bool has_values = false, others_stay_open = false;  // as in model::StackInput
  std::string key_of_files{};                         // "stack.compose"
  std::vector<std::string> bases{};                   // as in model::StackSource
  std::vector<std::string> texts{};                   // of the files of the stack that were read so far
  std::map<int, FollowedFile> followed{};             // by the index in `source.files`
  std::vector<model::Condition> conditions{};         // for model::Cluster
  model::ComposeSource source{};                      // names and comments of the files
  std::vector<model::ComposeChange> changes{};
  std::vector<text::Finding> errors{};
  std::int64_t ports = 0;                          // number of ports converted so far
  std::set<std::string, std::less<>> variables{};  // variables that the files use
  std::set<std::string> empty_variables{};         // see model::ComposeSource
  std::size_t bytes = 0;                           // of values and messages so far, as yaml::size_of counts
  bool hosts_fill_defaults = false;                // they may have values of their own, so a default decides nothing
  text::EnvFileLines unresolved{};                 // of the env files of the stack and of its services
  model::VariableNames divided_services{};         // the plan divides their replicas among zones
  model::OutsideInput outside{};
  model::VariableNames stand_ins{};
  std::map<text::SourceRange, std::string> port_addresses{};  // The ports at these positions were written with one.
  std::set<std::string> added_objects{};            // The keys come from as_configs, so their paths begin at the spec.
  std::set<text::SourceRange> mounted_entries{};    // The stack mounts the paths of these entries of as_configs.
  std::set<text::SourceRange> entries_of_others{};  // Another stack has mounted these, or may do so.

  /// Returns the variables of the file that has this position.
  const Scope& scope_at(const text::SourceRange& where) const;

  /// Counts what the conversion makes. Returns false from the first time that the sum exceeds the limit, and reports
  /// too-large once.
  bool has_room(text::SourceRange where, std::size_t more);
  std::string_view reader() const { return on_hosts ? "docker compose" : "docker stack deploy"; }
  bool is_full() const { return bytes > text::kMostComposeBytes; }
  /// As `read`, but reports a file that is too large, and gives an empty text for it. Like Compose, it accepts comments
  /// in another encoding.
  model::FileReading read_env(const std::string& shown);

  /// Returns the name of a new stand-in, such as SWARMPLAN_WEB_DB_HOST for the service web and the word DB_HOST.
  std::string add_stand_in(std::string_view service, std::string_view word);

  /// The verdict holds only if this file, which is not there now, exists at the deploy.
  void expect_env_file(const std::string& shown) {
    conditions.push_back({"file-not-there", "you put {} in place before you deploy", {shown}});
  }

  /// Reads a file by its path as messages show it.
  model::FileReading read(const std::string& shown) const {
    return inputs.read ? inputs.read(shown) : model::FileReading{{}, "it is not available"};
  }
  /// The .env file next to the compose files, as messages show it.
  std::string dot_env() const { return text::path_from(spec_folder, text::path_from(project_folder, ".env")); }
  void rewritten(const yaml::YamlValue& at, std::string path, std::string explanation) {
    change(model::ComposeChange::Kind::rewritten, at.where, std::move(path), std::move(explanation));
  }
  void left_out(const yaml::YamlValue& at, std::string path, std::string explanation) {
    change(model::ComposeChange::Kind::left_out, at.where, std::move(path), std::move(explanation));
  }
  /// Reports that the service runs without something that it may need. `what` names it, unless `path` does.
  void lost(const yaml::YamlValue& at, const std::string& path, std::string explanation, std::string what = {});
  void change(model::ComposeChange::Kind kind, text::SourceRange where, std::string path, std::string explanation,
              std::string dropped_port = {});
  /// Replaces variables by their defaults and reports it. For values that decide how the stack is written, and for keys
  /// where deploy accepts no variable. Keeps a value with a variable that has no default, or one that is not
  /// of the `form`: deploy takes such a file only if the variable is set.
  void use_default(yaml::YamlValue& value, const std::string& path, docker::Form form = docker::Form::any);
  std::string file_of(const text::SourceRange& where) const;
  /// Returns a path that is written at `where`, relative to the spec's folder.
  std::string from_spec(const text::SourceRange& where, std::string_view path) const;
  /// The message starts with `path`: "services.api.build: …".
  void error(const yaml::YamlValue& at, std::string_view path, std::string_view message, std::string help = {});
  /// Reports a setting that Compose accepts, and that Swarm has no form for. It is an error, unless the stack is only
  /// judged. Then the verdict holds on the condition that the user replaces the setting.
  void beyond_swarm(const yaml::YamlValue& at, const std::string& path, std::string_view message, std::string help);
  void too_large(const yaml::YamlValue& at, std::string_view path, std::string_view message, std::string help);
};

}  // namespace planner::compose
