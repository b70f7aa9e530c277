#pragma once
// Compares the plan of a small spec with oracles. Each function returns the difference; empty if there is none, or if
// the spec is invalid.
#include <string>
#include <string_view>

namespace planner::test {

/// Survival and cut sets against every subset of the failure domains. Skips specs with links.
std::string broken_against_brute_force(std::string_view spec);

/// Runs each script of the plan with --dry-run and the programs in stubs/: bash reads it and the commands that it
/// sends, and no value of the spec becomes a command. Only for the texts of `made_spec`, whose attacks are harmless.
std::string broken_against_stubs(std::string_view spec);

/// The same for one script.
std::string broken_script(const std::string& script);

}  // namespace planner::test
