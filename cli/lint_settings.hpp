#pragma once
// Where the settings of `lint` come from: swarmplan.toml, the specs, the environment, the command line.
#include <string>
#include <vector>

#include "cli/arguments.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/lint/lint_settings.hpp"

namespace cli {

struct LintSettings {
  std::vector<planner::lint::RuleChoice> choices;  // later ones win
  std::vector<planner::text::Finding> findings;        // errors in them
  planner::text::Sources sources;                      // the files with errors
  std::string config;  // swarmplan.toml, or the file of --config; empty if none was read
  bool config_invalid = false;
};

/// Reads the config file and the section [lint] of the specs in `input`. Takes files with nothing but settings out of
/// `input.order`, since there is nothing to judge in them. Throws Error with exit code 2 for an unknown rule on the
/// command line and for an unreadable file.
LintSettings read_settings(const LintArguments& arguments, const planner::text::Sources& sources,
                           planner::lint::LintInput& input, Streams& streams);

/// The name of a file in the settings: absolute, as RuleChoice::folder is. Others stay as they are.
std::string absolute_path(const std::string& file);

}  // namespace cli
