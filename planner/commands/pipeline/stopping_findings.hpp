#pragma once
// Finds the errors that stop a stack: those of the rules with Rule::stops_stack that no comment allows.
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::pipeline {

/// A setting through which a finding does its harm. A running service that has it already is not harmed by a deploy.
struct StoppedSetting {
  std::string service;  // its key in the stack; empty: any
  std::string setting;  // the path below the service: "image", "command", "environment.DB_HOST"; empty: any
};

struct StoppingFinding {
  text::Finding finding;
  std::string stack;  // its name in Docker
  std::vector<StoppedSetting> settings;
};

/// Returns the findings that stop a stack. Those that a comment allows must have been removed.
std::vector<text::Finding> stops_among(const std::vector<text::Finding>& findings);

/// Runs only the rules that stop a stack, on a report of Depth::stack, and honours allow comments.
/// A finding about several stacks has an entry for each.
std::vector<StoppingFinding> stopping_findings(const report::Report& report);

}  // namespace planner::pipeline
