#include "planner/edits/file_edits/draft.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/edits/file_edits/mount_index.hpp"

namespace planner::file_edits {
namespace {

// These versions of the Compose file format are the first with the needed keys: 4 stands for "3.4".
constexpr int kFormatOfVolumeName = 4, kFormatOfRecipes = 6, kFormatOfPlacement = 8;

/// Returns, for each stack, the version of the file format that its new keys need.
std::map<std::string_view, int> needed_formats(const WrittenInput& input, const advice::Edit& change) {
  std::map<std::string_view, int> formats;
  const auto need = [&](std::size_t service, int format) {
    int& known = formats[input.cluster.services[service].stack];
    known = std::max(known, format);
  };
  for (const auto& [index, edit] : change.services)
    if (edit.one_per_node || !edit.spread.empty()) need(index, kFormatOfPlacement);
  for (const advice::RecipeUse& recipe : change.recipes) need(recipe.replacement.service, kFormatOfRecipes);
  for (const auto& [volume, folder] : change.sharing.volumes)
    need(input.mounts().of_volume(volume).front()->service, kFormatOfVolumeName);
  return formats;
}

/// `docker stack deploy` merges only files of one version.
void raise_versions(const WrittenInput& input, const advice::Edit& change, Draft& draft) {
  for (const auto& [stack, format] : needed_formats(input, change))
    for (const int file : input.files_of_stack(stack)) {
      const yaml::YamlValue* version = input.root(file).get("version");
      if (version == nullptr || docker::parse_format_version(version->text).value_or(format) >= format) continue;
      draft.stacks[file].push_back(version_change());
      draft.summary[file].push_back({"set the version to ", version_change().value->text});
      draft.new_versions.emplace(stack);
    }
}

}  // namespace

yaml::KeyChange version_change() { return {{"version"}, yaml::new_text("3.8")}; }

std::vector<std::string> toml_texts(const std::vector<std::string>& texts) {
  std::vector<std::string> quoted;
  quoted.reserve(texts.size());
  for (const std::string& each : texts) quoted.push_back(toml_text::TomlLanguage::quote(each));
  return quoted;
}

std::string toml_list(const std::vector<std::string>& texts) {
  return fmt::format("[{}]", fmt::join(toml_texts(texts), ", "));
}

Draft draft_of(const WrittenInput& input, const advice::Edit& change) {
  const model::Cluster& cluster = input.cluster;
  Draft draft;
  raise_versions(input, change, draft);
  draft_layout(input, change, draft);
  draft_replacements(input, change, draft);
  draft_routes(input, change, draft);
  for (const auto& [index, edit] : change.services)
    if (cluster.only_runs())
      draft_update(input, cluster.services[index], edit, draft);
    else
      draft_service(input, cluster.services[index], edit, draft);
  draft_sharing(input, change, draft);
  return draft;
}

}  // namespace planner::file_edits
