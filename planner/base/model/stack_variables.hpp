// Where the values of a stack come from, and which of them a plan has written into its file.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace planner::model {

using Variables = std::map<std::string, std::string, std::less<>>;
using VariableNames = std::set<std::string, std::less<>>;

/// deploy.sh passes the values that it computes under names that begin like this.
inline constexpr std::string_view kGeneratedPrefix = "SWARMPLAN_";

/// A line of an env file that uses a variable without a value. Only the deploy can compute it.
struct UnresolvedLine {
  std::string file;
  int line = 1;
};

/// The keys are the variables that the lines set.
using UnresolvedLines = std::map<std::string, UnresolvedLine, std::less<>>;

/// What env files say. No name is in both maps.
struct EnvValues {
  Variables known = {};
  UnresolvedLines unresolved = {};
};

/// An env file that gives values to the variables of a stack.
struct EnvSource {
  std::string path;                         // It begins at the spec.
  bool is_option = false;                   // --env-file names it, so it wins over those of the spec.
  std::optional<VariableNames> names = {};  // It sets these. They are not known if the file is absent.
  VariableNames used = {};                  // Its lines use these.
};

/// A variable that the plan has replaced by its value.
struct FixedValue {
  /// What deploy.sh does if its shell has another value. With `passed`, Docker uses that value by itself.
  enum class OtherInShell { passed, named, refused };

  std::string variable;  // as written: "${TAG:-latest}"
  std::string digest;    // of `variable` and the value
  OtherInShell other = OtherInShell::named;
  bool from_shell = false;  // The files alone give another value, so the deploy may not know this one.
};

/// The `env_file` of a service in a compose file.
struct ServiceEnvFiles {
  struct File {
    std::string path;  // It begins at the spec.
    bool raw = false, present = true;
    VariableNames names = {};  // It gives values to these.
  };

  std::string service;
  std::vector<File> files = {};
  /// Maps each variable that the service gets from them to a generated name, or to "" if its line has no value.
  Variables passed = {};
  /// The service sets these itself. The map has the templates of those that a line uses.
  VariableNames overridden = {};
  Variables used_from_service = {};
  /// The lines use these variables.
  VariableNames used = {};
};

/// The file of a config or secret whose name follows its content.
struct HashedFile {
  std::string path;    // It begins at the spec.
  std::string digest;  // of text::hash_of, as in the name
  std::string sha1;    // deploy.sh can compute this quickly.
};

/// What the conversion took from outside the compose files.
struct FixedInput {
  std::vector<FixedValue> values;
  std::vector<ServiceEnvFiles> env_files;
  std::vector<HashedFile> files;
};

}  // namespace planner::model
