#pragma once
// Describes each stack of a Swarm: where its services come from, and what reading them gave.
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/compose.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::model {

/// Holds one stack by itself. Its services and objects have the keys of its files, without the stack's prefix. The
/// members mean the same as those of Cluster and ComposeSource.
struct StackContent {
  std::vector<Service> services;
  ComposeObjects objects;
  ComposeTree tree;
  std::vector<LeftOutService> left_out;
  DotEnv dot_env;
  std::vector<ComposeChange> changes;
};

/// Holds what was read from outside for one stack.
struct StackInput {
  /// The list has a text for each of StackSource::files. It is empty for a file that cannot be read.
  std::vector<std::string> texts;
  std::vector<std::string> followed_texts = {};  // for StackSource::followed_files
  std::shared_ptr<const text::VariableScope> scope = std::make_shared<const text::VariableScope>();
  /// If false, nothing gives values to a stack that is deployed as written, and all its variables stay.
  bool has_values = false;
  /// If true, a variable without a value gets one at the deploy. Otherwise it is empty.
  bool others_stay_open = false;
  std::vector<EnvSource> env_files = {};
  /// The stack uses these variables of env files, whose values are not known.
  text::EnvFileLines unresolved = {};
  /// These errors keep the stack from being read or written.
  std::vector<text::Finding> errors = {};
  OutsideInput outside = {};
};

/// The settings of a service in the spec that have one meaning if a dollar sign is text, and another if it is not.
struct UndecidedDollars {
  std::string service;             // It is empty for the networks, volumes, secrets and configs.
  text::SourceRange where;         // of its table
  std::vector<std::string> paths;  // as in a stack file: "command", "environment.DB_HOST"
};

/// This name stands for that of a stack which the input does not show.
inline constexpr std::string_view kUnknownStack = "STACK";

struct StackSource {
  /// The stack has this name in Docker, or kUnknownStack.
  std::string name;
  /// Reports call its services PREFIX_KEY. The prefix is the name, if the user has given one under [stacks] or with
  /// --stack. Otherwise it is empty, and they are called by their keys.
  std::string prefix = {};
  text::SourceRange where = {};
  bool as_written = false;  // Its files are deployed as they are. Otherwise the plan writes its file.
  bool of_cluster = false;  // It is the stack of [services] and [stack] compose, which has the cluster's name.
  bool given = false;       // The command line names its files, which take the place of the layout's own services.
  bool guessed = false;     // Its files were found in a folder, so it may not run beside the other stacks.
  bool optional = false;
  bool variables_at_deploy = false;  // With `variables = "deploy"`, a $ in the spec starts a variable.
  std::vector<Role> on = {};         // The roles of `on` under [stack], or none. See default_roles.
  std::vector<std::string> after = {};
  std::vector<std::size_t> files = {};  // The indices refer to Cluster::compose.
  std::vector<ComposeFile> env_files = {};
  std::string name_variable = {};            // This variable of its files has the stack's name as its value.
  std::vector<ComposeFile> as_configs = {};  // The bind mounts of these paths become configs.
  std::vector<std::string> bases = {};       // The spec extends these files, whose paths begin at its folder.
  /// --env-file is given, or the spec has the key `env_file` for this stack, which may be an empty list.
  bool states_env_file = false;
  /// The list is empty if the spec has the key `variables`.
  std::vector<UndecidedDollars> undecided_dollars = {};
  /// These are the tables of [stacks.NAME.services]. Reading the stack takes them away.
  std::vector<Service> declared = {};
  /// The spec's tables `networks`, `volumes`, `secrets` and `configs` for this stack, as in a compose file.
  yaml::YamlValue objects = {};

  // Reading the stack sets the remaining members. Copies of a cluster share the large ones.
  std::shared_ptr<const StackInput> input = {};
  /// The files that `include` and `extends` name. The indices refer to Cluster::compose.
  std::vector<std::size_t> followed_files = {};
  /// The stack is given, and Docker refuses its files. Compose accepts them, so its services are those of the
  /// conversion.
  bool needs_conversion = false;
  /// The pointer is set only if the stack is converted, and has a prefix or `needs_conversion`.
  std::shared_ptr<const StackContent> content = {};
  /// The stack cannot be read because of this error, and perhaps others. The cluster then lacks its services.
  std::optional<text::Finding> error = {};
  /// The stack joins networks that these stacks create.
  std::vector<std::string> networks_from = {};
  /// This is the name of the project's folder, if the stack is given. It helps to name a stack that has no name.
  std::string project = {};

  /// Returns `files` and then `followed_files`.
  std::vector<std::size_t> all_files() const {
    std::vector<std::size_t> all = files;
    all.insert(all.end(), followed_files.begin(), followed_files.end());
    return all;
  }
  /// Returns true if a spec has the stack in a list, and so states whether the goals cover it.
  bool is_listed() const { return !given && !prefix.empty(); }
  /// Returns the table of the spec that has its services. It is empty for a stack as written.
  std::string services_table() const {
    return as_written ? "" : of_cluster ? "services" : "stacks." + name + ".services";
  }
};

}  // namespace planner::model
