#include "planner/commands/report_fix/apply_fixes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/short_forms.hpp"
#include "planner/output/report/steps/replacement_steps.hpp"

namespace planner::report_fix {
namespace {

advice::Edit change_of(std::span<const file_edits::AutoFix* const> auto_fixes) {
  advice::Edit change;
  for (const file_edits::AutoFix* auto_fix : auto_fixes) advice::merge(change, auto_fix->change);
  return change;
}

template <class T>
void append(std::vector<T>& to, const std::vector<T>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

std::string not_faithful(const std::string& path) {
  return fmt::format("swarmplan cannot make that edit in {} without changing more", path);
}

}  // namespace

Batch::Batch(const file_edits::WrittenInput& input, const FittedRecipes& recipes,
             std::span<const file_edits::AutoFix* const> auto_fixes)
    : input_(input),
      recipes_(recipes),
      auto_fixes_(auto_fixes),
      change_(change_of(auto_fixes)),
      draft_(file_edits::draft_of(input, change_)) {}

/// Returns the path by which the file was read. It is not normalized, because after a symbolic link ".." leads
/// elsewhere than the text of the path says.
std::string Batch::name_of_file(int file) const {
  const model::Cluster& cluster = input_.cluster;
  if (file == 0) return input_.facts.file;
  return cluster.has_given_stacks() ? cluster.compose[at(file - 1)].name : cluster.compose_source.files[at(file)];
}

void Batch::add_recipe_files(const advice::RecipeUse& recipe, Project& project) const {
  const model::Service& service = input_.cluster.services[recipe.replacement.service];
  const recipes::WrittenRecipe& written = recipes_.at(service.name);
  for (auto [name, text] : written.files) {
    const std::string path = file_edits::path_of_folder(input_, recipe) + "/" + name;
    const bool is_stack = name == stackfile::kRecipeStackFile;
    if (is_stack && draft_.new_versions.contains(service.stack))
      text = yaml::with_changes(text, std::array{file_edits::version_change()}).value_or(text);
    const bool exists = project.inputs.read && project.inputs.read(path).text;
    if (!exists) project.edited.emplace(path, EditedFile{std::nullopt, text, is_stack && written.has_password});
    if (is_stack && input_.cluster.has_given_stacks()) project.inputs.stacks.push_back({path, text, service.stack});
  }
}

std::string Batch::apply_to(Project& project, const WhyNotWritable& why_not_writable) const {
  const auto replace = [&](int file, const std::string& old, const std::optional<std::string>& text) -> std::string {
    const std::string path = name_of_file(file);
    if (input_.has_several_stacks(file)) return fmt::format("several stacks have the file {}", path);
    if (std::string why = project.edited.contains(path) ? "" : why_not_writable(path); !why.empty()) return why;
    if (!text) return not_faithful(path);
    project.replace_text(path, old, *text);
    return "";
  };

  for (const auto& [file, changes] : draft_.stacks) {
    const std::string& old = input_.facts.stack_texts[at(file)];
    if (std::string why = replace(file, old, yaml::with_changes(old, changes)); !why.empty()) return why;
  }
  if (!draft_.spec.empty()) {
    std::vector<toml_text::KeyChange> changes;
    std::ranges::transform(draft_.spec, std::back_inserter(changes), &file_edits::SpecKey::change);
    const std::string old = project.layout_text;
    if (std::string why = replace(0, old, layout::with_spec_changes(old, changes)); !why.empty()) return why;
  }
  for (const advice::RecipeUse& recipe : change_.recipes) add_recipe_files(recipe, project);

  if (input_.cluster.live && !input_.cluster.topology.labels_unknown)
    for (const advice::NodeLabel& label : change_.labels)
      for (const std::string& node : label.nodes)
        project.inputs.places.to_be_set.emplace(node, std::pair(label.key, label.value));
  return "";
}

std::vector<report::FixLines> Batch::lines() const {
  if (!change_.recipes.empty()) return report::ReplacementSteps(input_).recipe_for(change_.recipes.front().replacement);
  if (!draft_.moves.empty()) return report::ReplacementSteps(input_).sharing_data_of({auto_fixes_.front()->part});
  return report::lines_of(input_, change_, draft_);
}

void Batch::add_recipe_to(const advice::RecipeUse& recipe, report::FixRecord& record) const {
  const model::Cluster& cluster = input_.cluster;
  const model::Service& service = cluster.services[recipe.replacement.service];
  const std::string folder = file_edits::path_of_folder(input_, recipe);
  const recipes::WrittenRecipe& written = recipes_.at(service.name);
  const bool is_store = !written.move.save.empty();
  record.files[fmt::format("{}/{}", folder, stackfile::kRecipeStackFile)].push_back(
      {"new: ", model::origin_of(cluster, service).key,
       is_store ? fmt::format(" as {} on three nodes", advice::cluster_words(cluster, recipe.replacement))
                : " on every manager"});
  const model::ServiceOrigin origin = model::origin_of(cluster, service);
  for (const std::string& pin : written.removed_pins)
    record.files[name_of_file(origin.file)].push_back({fmt::format("removed the constraint {} of ", pin), origin.key});
  record.recipes.push_back({service.name, service.stack, recipe.replacement.recipe, folder,
                            written.files.front().second.find(".acme.storage") != std::string::npos,
                            written.before_deploy, written.move});
}

void Batch::add_to(report::FixRecord& record) const {
  for (const auto& [file, phrases] : draft_.summary) append(record.files[name_of_file(file)], phrases);
  for (const advice::RecipeUse& recipe : change_.recipes) add_recipe_to(recipe, record);
  append(record.moves, draft_.moves);
  if (!draft_.moves.empty()) record.shared_root = change_.sharing.root;
  append(record.labels, change_.labels);
  append(record.data_risks, draft_.left_behind);
  for (const file_edits::AutoFix* auto_fix : auto_fixes_) {
    append(record.data_risks, auto_fix->data_risks);
    append(record.checks, auto_fix->checks);
  }
}

}  // namespace planner::report_fix
