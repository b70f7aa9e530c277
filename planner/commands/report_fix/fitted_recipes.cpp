#include "planner/commands/report_fix/fitted_recipes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/template.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/entries.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "planner/edits/file_edits/draft.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::report_fix {
namespace {

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

/// Returns, for each service, the keys of its table in the spec that set more than its placement.
std::map<std::string, std::set<std::string>> settings_in_spec(const Project& project,
                                                              const file_edits::WrittenInput& input) {
  constexpr std::string_view kOfPlacement = " on where replicas spread max_per_node restart update data ";
  std::map<std::string, std::set<std::string>> settings;
  if (!input.has_spec() || input.cluster.has_given_stacks()) return settings;
  for (const toml_text::Entry& entry : toml_text::entries_of(project.layout_text)) {
    const bool is_listed = entry.path.size() > 2 && entry.path[0] == "stacks";
    const std::span<const std::string> path = std::span(entry.path).subspan(is_listed ? 2 : 0);
    if (path.size() < 3 || path[0] != "services" || text::is_listed(path[2], kOfPlacement)) continue;
    if (path[2] == "healthcheck" && (path.size() == 3 || path[3] == "start_period")) continue;  // `init` writes it.
    const std::string& stack = is_listed ? entry.path[1] : input.cluster.name;
    settings[stackfile::deployed_name(input.cluster.lists_stacks() ? stack : "", path[1])].insert(path[2]);
  }
  return settings;
}

/// Returns true if the recipe would overwrite no different file in `folder`. An interrupted run, or `init`, may have
/// written the same files there.
bool is_free_for(const model::InputFiles& files, const std::string& folder, const recipes::WrittenRecipe& recipe) {
  return std::ranges::all_of(recipe.files, [&](const auto& file) {
    const std::optional<std::string> text = files.read(folder + "/" + file.first).text;
    return !text || *text == file.second;
  });
}

void choose_folder(const model::InputFiles& files, const file_edits::WrittenInput& input,
                   const recipes::WrittenRecipe& recipe, std::set<std::string>& taken, advice::RecipeUse& use) {
  const std::string usual = use.folder;
  for (int number = 2;; ++number) {
    const std::string path = file_edits::path_of_folder(input, use);
    if (is_free_for(files, path, recipe) && taken.insert(path).second) return;
    use.folder = fmt::format("{}-{}", usual, number);
  }
}

std::string why_not_fitting(const pipeline::PreparedRecipe& ordered) {
  if (!ordered.findings.empty()) return ordered.findings.front().message;
  if (!ordered.refusal.empty()) return ordered.refusal;
  if (!ordered.written.lacks_constraints.empty())
    return "it would lack the constraint " + text::enumerate(ordered.written.lacks_constraints);
  if (!ordered.written.left_over.empty())
    return "it does not take over these settings: " + text::enumerate(ordered.written.left_over);
  if (!ordered.written.other_release.empty()) return ordered.written.other_release;
  return ordered.written.has_env_values ? "its stack file would have values of an env file" : "";
}

/// Returns a variable that the recipe requires, and that the user neither sets nor uses, or an empty string.
std::string new_variable(const file_edits::WrittenInput& input, const model::Service& old, std::string_view recipe) {
  const model::Variables& variables = model::find_stack(input.cluster, old.stack)->input->scope->known;
  for (const docker::TemplatePart& part : docker::parse_template(recipe).value_or(docker::Template())) {
    if (!part.operation.ends_with('?') || variables.contains(part.name)) continue;
    const auto names_it = [&](const std::string& text) {
      return text.find("${" + part.name) != std::string::npos || text.find("$" + part.name) != std::string::npos;
    };
    const auto takes_it = [&](const model::Pair& each) { return each.name == part.name && !each.value; };
    if (std::ranges::none_of(input.facts.stack_texts, names_it) && std::ranges::none_of(old.env, takes_it))
      return part.name;
  }
  return "";
}

/// Generates the recipes for `auto_fixes`, which must all replace services of `stack`.
std::vector<pipeline::PreparedRecipe> order_for_stack(const model::InputFiles& files,
                                                      const file_edits::WrittenInput& input, std::string_view stack,
                                                      const std::vector<file_edits::AutoFix*>& auto_fixes) {
  NamedTexts texts, orders;
  for (const int file : input.files_of_stack(stack))
    if (input.cluster.compose[at(file - 1)].named_by == model::ComposeFile::NamedBy::user)
      texts.emplace_back(input.cluster.compose_source.files[at(file)], input.facts.stack_texts[at(file)]);
  for (const file_edits::AutoFix* auto_fix : auto_fixes) {
    const advice::Replacement& replacement = auto_fix->change.recipes.front().replacement;
    orders.emplace_back(model::origin_of(input.cluster, input.cluster.services[replacement.service]).key,
                        replacement.recipe->name);
  }
  return pipeline::prepare_recipes(texts, files.read, orders, model::find_stack(input.cluster, stack));
}

}  // namespace

FittedRecipes fit_recipes(const Project& project, const file_edits::WrittenInput& input,
                          std::span<file_edits::AutoFix> auto_fixes) {
  std::map<std::string_view, std::vector<file_edits::AutoFix*>> by_stack;
  for (file_edits::AutoFix& auto_fix : auto_fixes)
    if (auto_fix.kind == file_edits::AutoFix::Kind::recipe && auto_fix.obstacle.empty())
      by_stack[input.cluster.services[auto_fix.change.recipes.front().replacement.service].stack].push_back(&auto_fix);
  if (by_stack.empty()) return {};

  const model::InputFiles files = project.files();
  const std::map<std::string, std::set<std::string>> in_spec = settings_in_spec(project, input);
  FittedRecipes fitted;
  std::set<std::string> folders;
  for (const auto& [stack, of_stack] : by_stack) {
    std::vector<pipeline::PreparedRecipe> ordered = order_for_stack(files, input, stack, of_stack);
    for (std::size_t i = 0; i < of_stack.size(); ++i) {
      file_edits::AutoFix& auto_fix = *of_stack[i];
      auto_fix.obstacle = why_not_fitting(ordered[i]);
      if (const auto keys = in_spec.find(auto_fix.part); keys != in_spec.end())
        auto_fix.obstacle = fmt::format("it does not take over these keys of {}: {}", project.layout_name,
                                        text::enumerate({keys->second.begin(), keys->second.end()}));
      const model::Service& old = input.cluster.services[auto_fix.change.recipes.front().replacement.service];
      if (const int file = old.image.where.file;
          file > 0 && input.cluster.compose[at(file - 1)].named_by != model::ComposeFile::NamedBy::user)
        auto_fix.obstacle = fmt::format("{} has the service, and other projects may use that file too",
                                        input.cluster.compose_source.files[at(file)]);
      if (!auto_fix.obstacle.empty()) continue;
      if (const std::string name = new_variable(input, old, ordered[i].written.files.front().second); !name.empty()) {
        auto_fix.obstacle =
            fmt::format("it needs the variable {}. Set it in an env file that the spec or --env-file names", name);
        continue;
      }
      std::vector<std::string> doubts = ordered[i].written.doubts;
      if (!input.cluster.has_layout() && !ordered[i].written.move.save.empty() &&
          rules::held_to_role(old, "manager") != nullptr)
        doubts.emplace_back("It needs three managers, because of your constraint.");
      if (!doubts.empty() && !auto_fix.question)
        auto_fix.question = file_edits::recipe_question(auto_fix.part, text::join(doubts, " "));
      if (input.cluster.lists_stacks()) recipes::give_label_to_stack(std::string(stack), ordered[i].written);
      choose_folder(files, input, ordered[i].written, folders, auto_fix.change.recipes.front());
      fitted.emplace(auto_fix.part, std::move(ordered[i].written));
    }
  }
  return fitted;
}

}  // namespace planner::report_fix
