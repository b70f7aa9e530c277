// Runs the rules on files. Each stack is checked as it is deployed, beside all others: as the user has written it, as
// the plan writes it, or as it runs.
#pragma once

#include <map>
#include <vector>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/single_stacks.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {

/// Holds the findings of a stage, with the names that services have in reports.
struct StackFindings {
  /// Because of these errors, a stack cannot be read, or Docker would refuse a file of the plan.
  std::vector<text::Finding> refused = {};
  std::vector<text::Finding> kept = {};
  std::vector<rules::Allowed> allowed = {};
  /// The errors for which Docker would refuse a file of the plan are also here, by the name of the stack.
  std::map<std::string, std::vector<text::Finding>> refused_by_stack = {};
};

/// Returns the declared quorums, with the services of `stack` under their keys.
std::vector<model::DataQuorum> quorums_seen_by(const model::StackSource& stack, const model::Cluster& cluster);

/// Says how much an input shows of the nodes.
enum class NodesShown { none, names, all };
NodesShown nodes_shown(const rules::Facts& facts);

/// Returns true if the rules on the whole Swarm say whether the tasks fit on their networks and nodes.
bool is_swarm_judged(const rules::Facts& facts);

/// Returns what the rules on a file may know of the layout in `facts`, with its own services.
model::Cluster layout_for_files(const rules::Facts& facts);

/// Checks a file that is deployed as it is written, and applies its allow comments. It sets FileAndLayout::judged
/// itself.
rules::Checked check_written_file(rules::FileAndLayout in, const Ask& ask, std::string_view today);

/// Checks all stacks of `facts`, which are `stacks` if there are any. It borrows `facts.stack.tree`, which is too large
/// to copy. Below Depth::findings, it looks only for StackFindings::refused.
StackFindings check_stacks(rules::Facts& facts, std::vector<SingleStack> stacks, const model::InputFiles& inputs,
                           const Ask& ask);

/// Moves the findings that a comment in the spec or in a compose file allows to `allowed`.
void apply_comments(const rules::Facts& facts, std::vector<text::Finding>& findings,
                    std::vector<rules::Allowed>& allowed);

}  // namespace planner::pipeline
