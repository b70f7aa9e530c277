#include "planner/edits/recipes/write_recipe.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "embedded/recipe_files.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/edits/recipes/left_over.hpp"
#include "planner/input/stackfile/left_over_mark.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"

namespace planner::recipes {
namespace {

constexpr std::string_view kMemberScript = "member.sh";

struct RecipeSteps {
  std::string_view recipe;
  void (*fit)(Fitting& fitting);
  /// The recipe's other services, networks, volumes and labels are called SERVICE-WORD…, so that a stack can use the
  /// same recipe twice.
  std::vector<std::string_view> words;
  /// If the flag is false, SERVICE is the name in the example, whatever the user's service is called.
  bool follows_service = true;
};

const RecipeSteps& steps_of(const stackfile::TestedRecipe& recipe) {
  static const std::array<RecipeSteps, 4> kSteps{{
      {"mariadb", fit_mariadb, {"member", "cluster"}},
      {"postgres", fit_postgres, {"member", "etcd", "cluster"}},
      {"redis", fit_redis, {"member", "cluster", "disk"}},
      {"traefik", fit_traefik, {"peers", "acme"}, false},
  }};
  return *std::ranges::find(kSteps, recipe.name, &RecipeSteps::recipe);
}

/// Returns true if a service, network or volume of the user would be merged with one of the recipe.
bool is_prefix_taken(const std::string& prefix, const RecipeSteps& steps, const yaml::YamlValue& stack) {
  for (const std::string_view section : {"services", "networks", "volumes"}) {
    const yaml::YamlValue* objects = stack.get(section);
    if (objects == nullptr) continue;
    for (const std::string_view word : steps.words)
      for (const std::string_view number : {"", "1", "2", "3"})
        if (objects->find(fmt::format("{}-{}{}", prefix, word, number)) != nullptr) return true;
  }
  return false;
}

/// Returns an unused prefix for the recipe's names. Some of those names are host names, which restricts the prefix.
std::string prefix_for(const stackfile::TestedRecipe& recipe, const std::string& service,
                       const yaml::YamlValue& stack) {
  constexpr std::size_t kLongest = 30;
  const RecipeSteps& steps = steps_of(recipe);
  std::string usual = text::lower_case(steps.follows_service ? service.substr(0, kLongest) : recipe.service);
  std::ranges::replace_if(usual, std::not_fn(text::is_ascii_alnum), '-');
  std::string prefix = usual;
  for (int number = 2; is_prefix_taken(prefix, steps, stack); ++number) prefix = fmt::format("{}{}", usual, number);
  return prefix;
}

std::string with_own_names(std::string text, const stackfile::TestedRecipe& recipe, const std::string& prefix) {
  for (const std::string_view word : steps_of(recipe).words)
    text = replaced(std::move(text), fmt::format("{}-{}", recipe.service, word), fmt::format("{}-{}", prefix, word));
  return text;
}

/// A page names the service as a word in backticks, and in commands by the variable `service`.
std::string fitted_page(const stackfile::TestedRecipe& recipe, const std::string& text, const std::string& service) {
  return replaced(replaced(text, fmt::format("`{}`", recipe.service), fmt::format("`{}`", service)),
                  fmt::format(" service={} ", recipe.service), fmt::format(" service={} ", service));
}

/// Returns an empty text if the recipe does not have that file.
std::string file_of(const stackfile::TestedRecipe& recipe, std::string_view name) {
  for (const embedded::RecipeFile& file : embedded::recipe_files)
    if (file.recipe == recipe.name && file.name == name) return file.text;
  return "";
}

/// The example gives its members their script as a config. Docker would look for that file beside the user's first
/// stack file, and cannot change a config that exists. So the written stack file has the script in it.
void put_script_inline(RecipeStack& stack, const std::string& script) {
  stack.set_written({"x-member"}, "entrypoint",
                    "# Docker reads each \"$$\" of the script as one dollar sign.\nentrypoint:\n  - bash\n  - -c");
  stack.set_items({"x-member", "entrypoint"}, /*first=*/2, /*count=*/0,
                  {"|\n" + replaced(script, "$", "$$"), std::string(kMemberScript)});
  stack.remove({"x-member"}, "configs");
  stack.remove({}, "configs");
}

std::vector<std::string> check_query_of(const stackfile::TestedRecipe& recipe) {
  if (recipe.demands.empty()) return {};
  const std::vector<std::string> lines = block_of(file_of(recipe, "OPERATIONS.md"), "Check your database", 2);
  return {lines.begin() + 2, lines.end() - 1};  // The rest is a comment and the here-document around the query.
}

/// Says why the recipe may be a downgrade, or returns "". It is none for a Traefik whose flags only version 2 has.
std::string_view doubt_of_release(const Fitting& fitting) {
  if (traefik::major_of(traefik::releases_by_flags_of(fitting.old.service())) == 2) return "";
  if (read_tag(fitting.image.tag).release.empty() && fitting.image.maker != OldImage::Maker::pgvector)
    return "the tag of its image does not show a release, so the recipe may run a lower one";
  if (docker::holds_variable(fitting.image.written))
    return "a variable chooses its image, so the recipe may run a lower release";
  return "";
}

/// Fits the recipe and returns the settings that are left over. A label on the service lists their names.
std::vector<OldSetting> fit_and_mark(Fitting fitting) {
  steps_of(fitting.recipe).fit(fitting);
  if (const std::string_view doubt = doubt_of_release(fitting); !doubt.empty()) fitting.written.other_release = doubt;
  fit_access(fitting);
  fit_placement(fitting);
  fitting.written.has_env_values = fitting.old.has_copied_env_value();
  std::vector<OldSetting> left = left_over(fitting.old, fitting.recipe.name);
  if (left.empty()) return left;
  const std::vector<std::string> names = names_of(left);
  fitting.stack.set(fitting.front_labels(), std::string(stackfile::kLeftOverLabel),
                    yaml::new_text(fmt::format("{}", fmt::join(names, ", "))));
  fitting.written.left_over = names;
  fitting.remark(
      fmt::format("These settings were not copied: {}. They are at the end of the new stack file. Copy those that you "
                  "need, and then remove the label {}.",
                  text::enumerate(names), stackfile::kLeftOverLabel));
  return left;
}

/// The name decides, because a value such as 1 could also be a switch.
bool is_written_password(const OldSetting& setting) {
  const std::string& value = setting.value.text;
  return setting.kind == OldSetting::Kind::variable && setting.env_file.empty() && !value.empty() &&
         value.find('$') == std::string::npos && docker::holds_password(setting.name, "word");
}

/// Nothing is known of a setting that is left over. A value from an env file is not written.
bool may_have_password(const OldSetting& left) {
  return left.env_file.empty() && std::ranges::any_of(left.path, docker::may_hold_secret);
}

}  // namespace

WrittenRecipe write_recipe(const stackfile::TestedRecipe& recipe, const std::string& service,
                           const yaml::YamlValue& stack, std::optional<OldService> old) {
  const std::string prefix = prefix_for(recipe, service, stack);
  WrittenRecipe written;
  written.member_label = prefix + "-member";
  written.check_query = check_query_of(recipe);
  if (old)
    written.move = move_commands(recipe.name, with_own_names(file_of(recipe, "OPERATIONS.md"), recipe, prefix), *old);
  for (const embedded::RecipeFile& file : embedded::recipe_files) {
    if (file.recipe != recipe.name || file.name == kMemberScript) continue;
    const std::string text = with_own_names(file.text, recipe, prefix);
    if (file.name != stackfile::kRecipeStackFile) {
      written.files.emplace_back(file.name, fitted_page(recipe, text, service));
      continue;
    }
    RecipeStack fitted(text);
    if (const std::string script = file_of(recipe, kMemberScript); !script.empty()) put_script_inline(fitted, script);
    std::vector<OldSetting> left;
    const bool sets_password = old && std::ranges::any_of(old->remaining(), is_written_password);
    if (old) left = fit_and_mark({recipe, prefix, fitted, *old, image_of(*old, recipe), written});
    fitted.rename({"services"}, recipe.service, service);
    written.is_complete = fitted.is_complete();
    std::string whole = fitted.text() + (left.empty() ? "" : "\n" + comments_with(left));
    written.has_password =
        sets_password || !docker::passwords_in_file(whole).empty() || std::ranges::any_of(left, may_have_password);
    written.files.emplace(written.files.begin(), file.name, std::move(whole));
  }
  return written;
}

void give_label_to_stack(const std::string& stack, WrittenRecipe& written) {
  for (auto& [name, text] : written.files)
    for (const std::string before : {"node.labels.", "--label-rm ", "--label-add ", "--label-add \""})
      text = replaced(std::move(text), before + written.member_label,
                      fmt::format("{}{}.{}", before, stack, written.member_label));
}

std::string member_label(const stackfile::TestedRecipe& recipe, const std::string& service,
                         const yaml::YamlValue& stack) {
  const bool has_members = std::ranges::count(steps_of(recipe).words, "member") > 0;
  return has_members ? prefix_for(recipe, service, stack) + "-member" : "";
}

}  // namespace planner::recipes
