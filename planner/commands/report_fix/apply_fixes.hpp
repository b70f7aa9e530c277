#pragma once
// Applies a batch of automatic fixes to the in-memory copy of the user's files (a Project), for `report --fix`. An
// automatic fix is a change that the report advises and that swarmplan can make by itself. Some fixes replace a service
// with a recipe, which is a tested stack file for a replicated version of that service.
#include <functional>
#include <span>
#include <string>

#include "planner/commands/report_fix/fitted_recipes.hpp"
#include "planner/edits/file_edits/draft.hpp"
#include "planner/output/report/steps/fix_record.hpp"

namespace planner::report_fix {

/// This callback returns the reason why the file at `path` must not be written, or an empty string if it may be.
using WhyNotWritable = std::function<std::string(const std::string& path)>;

/// A batch merges the file edits of several fixes, so that they can be applied and evaluated together.
class Batch {
 public:
  /// Works out the edits without applying them. `input` gives the project's files as they are written before these
  /// fixes, and their analysis. `recipes` maps each service to be replaced to the generated files of its recipe. All
  /// arguments must outlive the batch.
  Batch(const file_edits::WrittenInput& input, const FittedRecipes& recipes,
        std::span<const file_edits::AutoFix* const> auto_fixes);

  /// Returns the reason why one of the needed edits could not be worked out, or an empty string if all could.
  const std::string& obstacle() const { return draft_.obstacle; }

  const advice::Edit& change() const { return change_; }

  /// Edits the files of `project`, adds the files of the recipes, and returns an empty string. If a file is not
  /// writable, belongs to several stacks, or cannot be edited without also changing other values, it returns the
  /// reason, and `project` must be discarded.
  std::string apply_to(Project& project, const WhyNotWritable& why_not_writable) const;

  /// Returns the instructions and the lines to paste for a user who has to make the edits by hand.
  std::vector<report::FixLines> lines() const;

  /// Adds the changed files and the user's follow-up tasks to `record`, from which the final summary is printed.
  void add_to(report::FixRecord& record) const;

 private:
  std::string name_of_file(int file) const;
  void add_recipe_files(const advice::RecipeUse& recipe, Project& project) const;
  void add_recipe_to(const advice::RecipeUse& recipe, report::FixRecord& record) const;

  const file_edits::WrittenInput& input_;
  const FittedRecipes& recipes_;
  std::span<const file_edits::AutoFix* const> auto_fixes_;
  advice::Edit change_;      // The changes of all fixes are merged here.
  file_edits::Draft draft_;  // The draft lists the file edits that make `change_`.
};

}  // namespace planner::report_fix
