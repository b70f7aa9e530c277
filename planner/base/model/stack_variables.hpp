#pragma once
// Where the values of a stack come from, and what its written file leaves to the deploy.
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"
#include "planner/base/text/variable_scope.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::model {

using text::VariableNames;
using text::Variables;

/// The names of stand-ins begin like this. A stand-in is a variable whose value only swarmplan can compute.
inline constexpr std::string_view kGeneratedPrefix = "SWARMPLAN_";

/// An env file that gives values to the variables of a stack.
struct EnvSource {
  std::string path;        // It begins at the spec.
  bool is_option = false;  // --env-file names it, so it wins over those of the spec.
  bool is_absent = false;
};

/// A variable whose value or default decides the conversion, so that the written stack no longer has it.
struct FixedVariable {
  std::string name;
  std::string path;  // of the setting: "services.db.volumes"
  text::SourceRange where;
  std::shared_ptr<const text::VariableScope> scope;
};

/// A secret or config with `content` or `environment`. Docker reads only files, so the stack has it as an external
/// object, and the deploy creates it.
struct InlineObject {
  std::string kind;  // "secret" or "config"
  std::string key;
  std::string variable;  // It is empty for `content`.
  std::shared_ptr<const text::OpenText> content;
  yaml::YamlValue definition;  // It has the other keys, such as `name` and `labels`.
};

/// What the conversion of a written stack has taken from outside the compose files. The paths begin at the spec.
struct OutsideInput {
  std::vector<FixedVariable> fixed;
  std::vector<InlineObject> inline_objects;
  Variables secret_digests;  // by the keys of the secrets
  /// These are the env files and the files of secrets that were read. A repository may lack them.
  std::set<std::string> env_files, secret_files;
  Variables config_digests;  // by the paths of files and folders
};

}  // namespace planner::model
