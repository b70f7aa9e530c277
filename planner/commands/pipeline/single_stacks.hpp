#pragma once
// The verdict needs all stacks joined into one. Rules on the keys of a file need each stack by itself, as it is
// deployed.
#include <memory>
#include <optional>
#include <vector>

#include "planner/output/report/story/report.hpp"
#include "planner/rules/rule.hpp"

namespace planner::pipeline {

/// What the conversion makes of files that Docker refuses.
struct ConvertedFile {
  stackfile::StackFile file;
  std::vector<text::Finding> findings;  // of the rules for which is_about_conversion holds
};

struct SingleStack {
  const model::StackSource* source = nullptr;
  /// The user's files are merged into this one, or else it is the file that the plan writes.
  stackfile::StackFile file;
  /// These findings are on the env files of a stack that is deployed as written. For another stack, they are those of
  /// the rules for which is_about_conversion holds.
  std::vector<text::Finding> findings;
  /// The file is Facts::stack itself, so its rules may see the whole cluster.
  bool is_whole_tree = false;
  /// With StackSource::needs_conversion, `lint` is about `file`, and the verdict is about this.
  std::optional<ConvertedFile> converted = {};
};

/// Returns the stacks whose files are deployed as written, and the other stacks of [stacks]. It leaves out those that
/// cannot be parsed.
std::vector<SingleStack> single_stacks(const model::Cluster& cluster, const model::InputFiles& inputs);

/// Moves the tree of `facts.stack` into a stack file. `size_of` finds the files of secrets and configs.
stackfile::StackFile take_planned_file(rules::Facts& facts, const model::FileSize& size_of);

/// Removes the findings of rules on the whole spec that are made for each stack by itself instead.
void leave_to_single_stacks(const model::Cluster& cluster, std::vector<text::Finding>& findings);

/// Returns true for the rules that compare the compose files of one stack with what the plan makes of them.
bool is_about_conversion(const rules::Rule& rule);

/// Gives the services that the findings refer to their names in the Swarm. The messages keep the keys of the file.
void use_names_in_swarm(const SingleStack& stack, std::span<text::Finding> findings);

}  // namespace planner::pipeline
