#pragma once
// Reads a spec for a deploy: with its stack files, its env files and the variables of the shell.
#include <string>
#include <vector>

#include "cli/console/streams.hpp"
#include "planner/commands/pipeline/filled_stacks.hpp"
#include "planner/commands/pipeline/stopping_findings.hpp"
#include "planner/output/report/story/report.hpp"

namespace cli {

struct SpecWithValues {
  planner::report::Report report;                      // It has no verdict and no findings.
  std::vector<planner::pipeline::FilledStack> stacks;  // in the order of their deploys
  std::vector<planner::pipeline::StoppingFinding> stops = {};
  planner::application::DataNeeds needs = {};
};

/// Returns nullopt if the spec is invalid, and `errors` then says why. `inputs` must have the variables of the shell.
std::optional<SpecWithValues> spec_with_values(const std::string& text, const std::string& file,
                                               const planner::model::InputFiles& inputs,
                                               const planner::model::Variables& shell,
                                               std::vector<planner::text::Finding>& errors);

/// The shell wins over `env_files`, which win over those of the spec. If the spec is invalid, this function prints the
/// findings and throws Error with exit code 2.
SpecWithValues read_spec_with_values(const std::string& spec, const std::vector<std::string>& env_files,
                                     Streams& streams);

/// Does the same for stack files without a spec, which are merged into the stack `name`. The report has only the date.
SpecWithValues read_files_with_values(const std::vector<std::string>& files, const std::string& name,
                                      const std::vector<std::string>& env_files, Streams& streams);

}  // namespace cli
