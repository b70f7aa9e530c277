#pragma once
// The stacks of a spec with all their values, as a deploy gives them to Docker. They exist only in memory.
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/stack_variables.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::pipeline {

/// A variable has taken its default, although an absent env file may set it.
struct DefaultInUse {
  std::string variable;
  std::string env_file;
  std::string service;  // its key in the stack; empty for a top-level section
  std::string setting;  // the path below the service: "image", "environment.DB_HOST", "ports", "deploy.replicas"
};

/// A secret or config with `content` or `environment`.
struct FilledObject {
  std::string kind, key, variable;  // as in model::InlineObject
  std::string name = {};            // in the Swarm
  /// It is absent if the object stays external under its plain name.
  std::optional<std::string> content = {};
};

/// Says what gets a filled stack. Only swarmplan deploy can create a secret or config that has no file.
enum class Reader : std::uint8_t { deploy, docker };

struct FilledStack {
  std::string name;
  /// If true, `files` go to Docker as they are. `text` is its standard input.
  bool as_written = false;
  std::vector<std::string> files = {};  // from the working folder
  /// The converted stack with all values. Each $ is doubled, and the names of secrets follow their content.
  std::string text = {};
  /// For a stack as written, Docker gets these in addition to the variables of the shell.
  model::Variables variables = {};
  /// Docker must not find these in its environment, from which it fills an empty `NAME=` and a bare NAME.
  model::VariableNames hidden = {};
  std::string services_table = {};      // "services" or "stacks.shop.services"; empty for a stack as written
  std::vector<std::string> after = {};  // the stacks that the spec's `after` names
  /// These say why the stack cannot be deployed. They never show a value.
  std::vector<text::Finding> errors = {};
  bool is_invalid = false;  // The errors are those of its files, and not of a missing value.
  std::vector<DefaultInUse> defaults = {};
  model::VariableNames required = {};  // The errors name these variables, which have no value.
  /// Maps the key of a service to the names without a value in its env files that are not set. Docker drops those.
  std::map<std::string, std::set<std::string>> unset_names = {};
  std::vector<FilledObject> inline_objects = {};
  /// The stack as swarmplan reads it, unless its files have errors.
  std::optional<stackfile::StackFile> read = {};
};

/// Runs as many stages as the next functions need. `inputs.variables` has the values of the shell and of --env-file.
Assessed assess_for_values(std::string_view text, std::string_view file, const model::InputFiles& inputs);

/// Returns the stacks of a Swarm in the order of their deploys.
std::vector<FilledStack> filled_stacks(const Assessed& assessed, const model::FileLookup& read,
                                       const model::Variables& shell, Reader reader);

/// Returns a stack that is deployed as written and without a spec. `inputs.stacks` has its files.
FilledStack filled_files(const std::string& name, const model::InputFiles& inputs, const model::Variables& shell);

/// Returns compose.yml or edge.yml for the service hosts. It keeps the variables that have no value, which Compose
/// looks for on each host.
FilledStack filled_host_file(const report::Report& report, bool of_edges);

}  // namespace planner::pipeline
