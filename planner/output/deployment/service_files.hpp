#pragma once
// Prints the YAML files that deploy the services, and describes how compose files were changed.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/compose.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::deployment {

Yaml emit_stack_yaml(const report::Report& report);
Terminal emit_stack_changes(const report::Report& report);  // how compose files were changed
Yaml emit_compose_yaml(const report::Report& report);       // one service host of a decentralized plan
Yaml emit_edge_yaml(const report::Report& report);          // one service host of an edge

/// Prints the stack with the values that are known, for a rehearsal.
std::string emit_judged_stack(const report::Report& report);

/// The content of compose.yml, as it was judged.
yaml::YamlValue compose_tree(const rules::Facts& facts);

/// A file of the service hosts, whose values keep their open texts.
struct HostFile {
  std::vector<std::string> head;
  yaml::YamlValue tree;
};

HostFile open_compose_file(const report::Report& report);
HostFile open_edge_file(const report::Report& report);

/// Returns the reason why the plan has no edge.yml, or an empty string if it has one.
std::string missing_edge_yaml(const model::Cluster& cluster);

/// What the stack has under `deploy` besides what the compose files say.
struct AddedSetting {
  std::string setting;   // "placement.constraints: node.labels.role == worker"
  std::string services;  // "web, db", or "every service"
};

std::vector<AddedSetting> added_settings(const model::Cluster& cluster, const stackfile::Stack& stack);

/// "12 rewritten, 3 left out, 4 added"
std::string changes_in_short(const model::Cluster& cluster, const stackfile::Stack& stack);

/// " --with-registry-auth" if an image is in a registry that is known to ask for a login; otherwise empty.
std::string_view login_option(const stackfile::Stack& stack);

/// The name of the spec for a command in a file of the plan. It has no folder, so that a plan has the same bytes
/// wherever it is. "SPEC" if the spec came from standard input.
std::string spec_name(const rules::Facts& facts);

/// Returns true if docker reads further files when it deploys the stack. Their paths are relative to the spec.
bool reads_files(const stackfile::Stack& stack);

/// Returns the names of objects that must exist before the deploy: those that are external or not defined.
std::vector<std::string> expected_objects(const std::vector<std::string>& names,
                                          const std::vector<yaml::YamlField>& definitions);

/// Returns the same for the secrets or configs (`kind`) of the stacks, without those that swarmplan deploy creates.
std::vector<std::string> objects_to_create(const rules::Facts& facts, std::string_view kind);

}  // namespace planner::deployment
