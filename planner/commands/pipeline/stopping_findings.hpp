#pragma once
// Finds the errors that stop a stack: those of the rules with Rule::stops_stack that no comment allows.
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/application/data_needs.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/commands/pipeline/filled_stacks.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::pipeline {

/// A setting through which a finding does its harm. A running service that has it already is not harmed by a deploy.
struct StoppedSetting {
  std::string service;  // its key in the stack; empty: any
  std::string setting;  // the path below the service: "image", "command", "environment.DB_HOST"; empty: any
  text::HarmfulSetting::When when = text::HarmfulSetting::When::changed;
};

struct StoppingFinding {
  text::Finding finding;
  std::string stack;  // its name in Docker
  std::vector<StoppedSetting> settings;
};

/// Returns the findings that stop a stack. Those that a comment allows must have been removed.
std::vector<text::Finding> stops_among(const std::vector<text::Finding>& findings);

/// Returns those, and the finding that the Swarm has no manager: its stack is of use, but the rest of a plan is not.
std::vector<text::Finding> stops_of_plan(const std::vector<text::Finding>& findings);

/// Runs only the rules on the whole Swarm that stop a stack, on a report of Depth::stack, and honours allow comments.
/// A finding about several stacks has an entry for each. A warning is among them if the running Swarm decides.
std::vector<StoppingFinding> stopping_findings(const report::Report& report);

/// Runs the rules on files that stop a stack, on the nodes of the spec. `all` has the stacks that run beside it.
std::vector<text::Finding> stops_on_spec(const rules::Facts& facts, const FilledStack& stack,
                                         std::span<const FilledStack> all);

/// Holds what the files of a stack say about its deploy. The deploy judges the nodes itself.
struct StopsForDeploy {
  std::vector<StoppingFinding> stops = {};
  /// The services with these keys have local data that counts, and no comment lets them run on several nodes.
  std::set<std::string> with_local_data = {};
  bool allows_plain_overlays = false, allows_two_writers = false;
};

/// Runs the rules on files that stop a stack, as if every service could run on several nodes. `facts` has only the
/// date if there is no spec. All nodes reach the folders in `shared`.
StopsForDeploy stops_for_deploy(const rules::Facts& facts, const application::DataNeeds& needs,
                                const FilledStack& stack, std::span<const std::string> shared);

/// Asks the evaluator about stack files without a spec, which `inputs.stacks` has.
application::DataNeeds data_needs_of_files(const model::InputFiles& inputs);

}  // namespace planner::pipeline
