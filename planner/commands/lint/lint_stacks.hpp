#pragma once
// Applies the rules to stack files: each on the layout that belongs to it, and all of them on all cores.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::lint {

class StackJudge {
 public:
  explicit StackJudge(const LintInput& input) : input_(input) {}

  /// `layout` is nullopt for a spec that is invalid. It still keeps the specs above it from the files of its folder.
  void add_spec(const std::string& name, std::optional<model::Cluster> layout);

  /// The layout of a running Swarm, which counts where there is no spec.
  void set_running(model::Cluster layout) { running_ = std::move(layout); }

  /// Null if the file has none: see spec_of in found_files.hpp.
  const model::Cluster* layout_of(const std::string& file) const;

  /// One result for each file, in their order. The files of one deployment may refer to each other.
  std::vector<rules::Checked> check(std::span<const std::vector<stackfile::StackFile>> deployments) const;

  /// A line that names those of the stack files that have no layout although there are several specs; else empty.
  std::string without_layout(std::vector<std::string> files) const;

 private:
  const LintInput& input_;
  std::vector<std::string> specs_;  // paths from the working folder
  std::map<std::string, model::Cluster, std::less<>> layouts_;
  std::optional<model::Cluster> running_;
};

}  // namespace planner::lint
