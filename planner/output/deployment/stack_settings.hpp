#pragma once
// Lists the texts of a stack file, each with the service and the setting that it belongs to.
#include <string>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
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
};

/// The result points into the tree, and leaves out the keys x-…. Each `environment` becomes a list.
std::vector<StackSetting> settings_of(yaml::YamlValue& stack);

/// Returns NAME for an entry NAME=value or NAME of `environment`.
std::string name_of_entry(const std::string& entry);

}  // namespace planner::deployment
