#pragma once
// Finds the errors that stop a stack: those of the rules with Rule::stops_stack that no comment allows.
#include <set>
#include <span>
#include <string>
#include <vector>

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

/// Runs only the rules on the whole Swarm that stop a stack, on a report of Depth::stack, and honours allow comments.
/// A finding about several stacks has an entry for each.
std::vector<StoppingFinding> stopping_findings(const report::Report& report);

/// Runs the rules on files that stop a stack, on the nodes of the spec.
std::vector<text::Finding> stops_on_spec(const rules::Facts& facts, const FilledStack& stack);

/// Holds what the files of a stack say about its deploy. The deploy judges the nodes itself.
struct StopsForDeploy {
  std::vector<StoppingFinding> stops = {};
  /// A comment lets the services with these keys run on several nodes, although their data is local.
  std::set<std::string> unpinned = {};
  bool allows_plain_overlays = false;
};

/// Runs the rules on files that stop a stack, as if every service could run on several nodes. `facts` is empty if there
/// is no spec. All nodes reach the folders in `shared`.
StopsForDeploy stops_for_deploy(const rules::Facts& facts, const FilledStack& stack,
                                std::span<const std::string> shared);

}  // namespace planner::pipeline
