// Reports the copy of a recipe that lacks later repairs.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/recipe_copy.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::recipe_outdated {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const std::optional<stackfile::RecipeCopy> copy = stackfile::recipe_copy_of(in.service);
  if (!copy || copy->revision >= copy->recipe->revision) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} is revision {} of the recipe for {}, which now has revision {}",
                                   in.service.name, copy->revision, copy->recipe->product, copy->recipe->revision),
                       text::join(stackfile::missing_repairs(*copy), ", and ")},
           .where = in.service.where,
           .help = fmt::format("run `swarmplan init --recipe {} NEW_FOLDER`, and copy the differences and the label {} "
                               "into your files. `swarmplan explain recipe-outdated` lists them",
                               copy->recipe->name, stackfile::kRecipeLabel)}};
}

}  // namespace

extern const RulePage page;  // recipe_outdated.md

extern const Rule rule{
    .name = "recipe-outdated",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::recipe_outdated
