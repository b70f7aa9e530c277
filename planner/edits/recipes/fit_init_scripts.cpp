// Gives the members of a database the init scripts of the old server, and the variables that those may read.
#include <algorithm>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/edits/recipes/fitting.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;

/// The official image and the recipe run no file in a folder below the one for scripts. Another image may do that.
bool is_init_script(const OldSetting& file, const OldImage& image) {
  constexpr std::string_view kFolder = "/docker-entrypoint-initdb.d";
  const std::string target = file.target();
  const bool is_below = target.find('/', kFolder.size() + 1) < target.size() - 1;
  return catalogue::lies_under(target, kFolder) && (image.is_official() || !is_below);
}

bool is_reserved_by_members(std::string_view name, const MemberVariables& variables) {
  const auto begins_name = [&](const std::string& start) { return name.starts_with(start); };
  return text::is_listed(name, variables.reserved) ||
         std::ranges::any_of(docker::split_template(variables.reserved_prefixes, ' '), begins_name);
}

}  // namespace

bool move_init_scripts(Fitting& fitting, const FilePlaces& places) {
  const auto is_script = [&](const OldSetting& each) { return is_init_script(each, fitting.image); };
  if (std::ranges::none_of(fitting.old.remaining(), is_script)) return false;
  move_files(fitting, places, [&](const OldSetting& each) { return is_script(each) || each.kind == Kind::secret; });
  return true;
}

void fit_other_variables(Fitting& fitting, const MemberVariables& variables, bool has_scripts) {
  if (!has_scripts) take_unread_variables(fitting, variables.unread);
  for (OldSetting& variable : fitting.old.take_all(Kind::variable)) {
    const bool is_known = text::is_listed(variable.name, variables.known);
    const bool is_in_file = !variable.env_file.empty();
    const bool is_passed_on = !is_reserved_by_members(variable.name, variables) &&
                              (is_known || has_scripts || is_in_file) && !docker::holds_variable(variable.name);
    if (is_passed_on && !is_in_file) fitting.stack.set({"x-settings"}, variable.name, variable.value);
    if (!is_passed_on || !(is_known || fitting.image.is_official())) fitting.old.leave(std::move(variable));
  }
}

}  // namespace planner::recipes
