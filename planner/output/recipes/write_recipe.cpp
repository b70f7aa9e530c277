#include "planner/output/recipes/write_recipe.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "embedded/recipe_files.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/output/recipes/fitting.hpp"

namespace planner::recipes {
namespace {

struct RecipeSteps {
  std::string_view recipe;
  void (*fit)(Fitting& fitting);
  /// The recipe's other services, networks, volumes and labels are called SERVICE-WORD…, so that a stack can have two.
  std::vector<std::string_view> words;
};

const RecipeSteps& steps_of(const stackfile::TestedRecipe& recipe) {
  static const std::array<RecipeSteps, 3> kSteps{{
      {"postgres", fit_postgres, {"member", "etcd", "cluster"}},
      {"redis", fit_redis, {"member", "cluster", "disk"}},
      {"traefik", fit_traefik, {}},
  }};
  return *std::ranges::find(kSteps, recipe.name, &RecipeSteps::recipe);
}

/// The names begin with it, and some of them are host names.
std::string prefix_for(const std::string& service) {
  constexpr std::size_t kLongest = 30;
  std::string prefix = text::lower_case(service.substr(0, kLongest));
  std::ranges::replace_if(prefix, std::not_fn(text::is_ascii_alnum), '-');
  return prefix;
}

std::string with_own_names(std::string text, const stackfile::TestedRecipe& recipe, const std::string& service) {
  for (const std::string_view word : steps_of(recipe).words)
    text = replaced(std::move(text), fmt::format("{}-{}", recipe.service, word),
                    fmt::format("{}-{}", prefix_for(service), word));
  return text;
}

/// A page names the service as a word in backticks, and in commands by the variable `service`.
std::string fitted_page(const stackfile::TestedRecipe& recipe, const std::string& text, const std::string& service) {
  return replaced(replaced(text, fmt::format("`{}`", recipe.service), fmt::format("`{}`", service)),
                  fmt::format(" service={} ", recipe.service), fmt::format(" service={} ", service));
}

std::string fitted_stack(const stackfile::TestedRecipe& recipe, const std::string& text, const std::string& service,
                         std::optional<OldService>& old, std::vector<std::string>& notes) {
  RecipeLines lines(text);
  if (old) {
    const yaml::YamlValue root = yaml::read_yaml(text, stackfile::kRecipeStackFile).root.value_or(yaml::YamlValue());
    Fitting fitting{recipe, lines, *old, notes};
    steps_of(recipe).fit(fitting);
    fit_access(fitting, *root.get("services")->get(recipe.service)->get("networks"));
    if (const std::vector<std::string> left = old->left_over(); !left.empty())
      notes.push_back(fmt::format("The recipe does not take over {}.", text::join(left, " and ")));
  }
  lines.rename({"services"}, recipe.service, service);
  return lines.text();
}

}  // namespace

WrittenRecipe write_recipe(const stackfile::TestedRecipe& recipe, const std::string& service,
                           std::optional<OldService> old) {
  WrittenRecipe written;
  for (const embedded::RecipeFile& file : embedded::recipe_files) {
    if (file.recipe != recipe.name) continue;
    const std::string text = with_own_names(file.text, recipe, service);
    if (file.name == stackfile::kRecipeStackFile)
      written.files.emplace(written.files.begin(), file.name, fitted_stack(recipe, text, service, old, written.notes));
    else
      written.files.emplace_back(file.name, fitted_page(recipe, text, service));
  }
  return written;
}

}  // namespace planner::recipes
