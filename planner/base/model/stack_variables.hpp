// Where the values of a stack come from, and what its written file leaves to the deploy.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"

namespace planner::model {

using Variables = std::map<std::string, std::string, std::less<>>;
using VariableNames = std::set<std::string, std::less<>>;

/// The names of stand-ins begin like this. A stand-in is a variable whose value only swarmplan can compute.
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
  std::string path;        // It begins at the spec.
  bool is_option = false;  // --env-file names it, so it wins over those of the spec.
  bool is_absent = false;
};

/// A variable whose value or default decides the conversion, so that the written stack no longer has it.
struct FixedVariable {
  std::string name;
  std::string path;  // of the setting: "services.db.volumes"
  text::SourceRange where;
};

/// What a stand-in of the conversion means.
struct StandIn {
  std::string text;           // in the grammar of Compose
  std::string variable = {};  // If it comes from the env file of a service, `origin` sets this variable.
  UnresolvedLine origin = {};
};

/// What the conversion of a written stack has taken from outside the compose files. The paths begin at the spec.
struct OutsideInput {
  std::vector<FixedVariable> fixed;
  std::map<std::string, StandIn, std::less<>> stand_ins;
  Variables secret_digests;  // by the keys of the secrets
  /// These are the env files of services and the files of secrets that were read. A repository may lack them.
  std::set<std::string> env_files, secret_files;
  Variables config_digests;  // by the paths of files and folders
};

}  // namespace planner::model
