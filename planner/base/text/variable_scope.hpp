#pragma once
// The variables that the texts of a file can use.
#include <map>
#include <set>
#include <string>

namespace planner::text {

using Variables = std::map<std::string, std::string, std::less<>>;
using VariableNames = std::set<std::string, std::less<>>;

struct EnvFileLine {
  std::string file;
  int line = 1;
};

/// The keys are the variables that the lines set.
using EnvFileLines = std::map<std::string, EnvFileLine, std::less<>>;

/// What the shell and the env files say. A stack has one scope, and each `include` with env files has its own.
struct VariableScope {
  Variables known = {};
  /// These lines use a variable without a value, so only the deploy can compute them. No name is also in `known`.
  EnvFileLines unresolved = {};
  /// This env file is missing, as in CI, so a variable without a value may get one from it.
  std::string absent_file = {};
  /// These variables have a value from an included project, which `absent_file` would override.
  VariableNames provisional = {};
};

}  // namespace planner::text
