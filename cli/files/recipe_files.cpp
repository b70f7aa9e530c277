#include "cli/files/recipe_files.hpp"

#include <algorithm>
#include <utility>

#include "cli/console/error.hpp"
#include "planner/input/stackfile/moved_service.hpp"

namespace cli {
namespace {

[[noreturn]] void refuse_without(const planner::stackfile::MovedService& moved, const std::string& why) {
  throw Error(ExitCode::bad_input,
              Message("{}: {}\n  A comment in {} says that this file has the service {}.\n  fix: restore the file, or "
                      "correct the comment. If the stack no longer has {}, delete the comment",
                      moved.file, why, moved.commented_in, moved.service, moved.service));
}

}  // namespace

std::vector<planner::model::GivenStack> read_recipe_files(std::vector<planner::model::GivenStack> named,
                                                          const Bounds& bounds) {
  std::vector<planner::model::GivenStack> recipes;
  for (const planner::stackfile::MovedService& moved : planner::stackfile::services_moved_from(named)) {
    if (std::ranges::count(recipes, moved.file, &planner::model::GivenStack::name) > 0) continue;
    planner::text::Sources read;
    planner::model::FileReading file = input_files(read, {}, {}, bounds).read(moved.file);
    if (!file.text) refuse_without(moved, file.why);
    refuse_other_encoding(moved.file, file);
    recipes.push_back({moved.file, std::move(*file.text), named.front().stack});
  }
  if (recipes.empty()) return {};

  named.insert(named.end(), recipes.begin(), recipes.end());
  if (const auto missing = planner::stackfile::services_moved_from(named); !missing.empty())
    refuse_without(missing.front(), "does not define " + missing.front().service);
  return recipes;
}

}  // namespace cli
