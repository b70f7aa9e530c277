#pragma once
// Lists the texts of a stack with their variables open. The plan prints them, and the deploy fills them in.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/text/open_text.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::deployment {

struct StackSetting {
  yaml::YamlValue* value = nullptr;
  std::string service = {};                 // empty in a top-level section
  std::string path = {};                    // below the service: "image", "environment", "deploy.replicas", "ports"
  const docker::ComposeKey* key = nullptr;  // null if the table of keys ends above it

  bool is_in_environment() const { return path == "environment"; }
  /// Docker splits a command that is one text like a shell.
  bool is_command_line = false;

  /// Returns the variables of this text, in a stack with this input.
  const text::VariableScope& scope(const model::StackInput& input) const {
    return value->open ? *value->open->scope : *input.scope;
  }
};

/// Gives each value its open text, in the grammar of Compose, and makes each `environment` a list. The result points
/// into the tree, and leaves out the keys x-….
std::vector<StackSetting> open_settings(yaml::YamlValue& stack);

/// Returns what was read for the stack of a service, which may be nothing. With one stack, the service does not matter.
const model::StackInput& input_of(const model::Cluster& cluster, std::string_view service = {});

/// Returns NAME for an entry NAME=value or NAME of `environment`.
std::string name_of_entry(const std::string& entry);

/// Returns what Docker must get, so that the service of a Swarm gets the `filled` text of a setting.
std::string escaped_for_swarm(const StackSetting& setting, const std::string& filled);

}  // namespace planner::deployment
