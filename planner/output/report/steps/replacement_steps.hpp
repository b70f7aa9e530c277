#pragma once
// Writes the instructions in "What to change" for a service that no change of placement can protect, such as a database
// with one copy of its data. The options are a managed service, a recipe (a tested stack that runs the service
// replicated), and storage that all nodes share. A advice::Replacement names such a service, and the recipe and the
// managed database that fit it, if any.
#include <string>
#include <vector>

#include "planner/edits/file_edits/shared_storage.hpp"
#include "planner/output/report/steps/fix_lines.hpp"

namespace planner::report {

/// Each method returns a list of steps. A step (FixLines) is a sentence, which may be followed by lines to paste or to
/// run.
class ReplacementSteps {
 public:
  /// `input` holds the user's files, and must outlive this object.
  explicit ReplacementSteps(const file_edits::WrittenInput& input);

  /// Returns the steps of all options that apply to the service in `replacement`: a managed service, its recipe, and,
  /// for a data store, one task that is pinned to its node or uses shared storage.
  std::vector<FixLines> instead_of(const advice::Replacement& replacement);

  /// Returns only the steps that replace the service with its recipe, which it must have.
  std::vector<FixLines> recipe_for(const advice::Replacement& replacement) const;

  /// Returns the steps that move the data of the named services to a shared file system.
  std::vector<FixLines> sharing_data_of(const std::vector<std::string>& services);

 private:
  void add_managed(const advice::Replacement& replacement, std::vector<FixLines>& steps) const;
  void add_single_task(const advice::Replacement& replacement, std::vector<FixLines>& steps);
  void add_move(const std::string& lead, const advice::Edit& change, std::vector<FixLines>& steps) const;

  const file_edits::WrittenInput& input_;
  const model::Cluster& cluster_;
  file_edits::SharedStorage storage_;
};

}  // namespace planner::report
