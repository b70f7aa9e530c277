// Reads stack files as `docker stack deploy` does: it completes the environment in each file, merges the files of a
// stack, and keeps no order of the services.
#include <algorithm>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/merge_as_deploy.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// An environment variable with a missing or empty value gets its value from the shell that deploys.
void pass_on_variables(Conversion& conversion, yaml::YamlValue& root) {
  const model::Variables& variables = conversion.scope->known;
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries) {
    yaml::YamlValue* environment = yaml::value_in(service.value, "environment");
    if (environment == nullptr) continue;
    for (yaml::YamlField& entry : environment->entries) {
      if (entry.value.text.empty()) conversion.variables.insert(entry.key);
      const auto given = variables.find(entry.key);
      if (!entry.value.text.empty() || given == variables.end()) continue;
      if (!conversion.has_room(entry.where, given->second.size())) return;
      entry.value = yaml::new_text(
          conversion.inputs.hides_secrets ? "${" + entry.key + "}" : docker::escape_dollars(given->second),
          entry.value);
    }
  }
}

yaml::YamlValue merge_written_files(Conversion& conversion, const model::Cluster& cluster,
                                    const model::StackSource& stack) {
  yaml::YamlValue whole;
  for (const std::size_t file : stack.files) {
    auto documents = read_documents(conversion, static_cast<int>(file + 1), cluster.compose[file].where);
    yaml::YamlValue* root = documents ? &documents->front() : nullptr;
    if (root == nullptr || !convert_to_long_form(conversion, *root)) continue;
    read_env_files(conversion, *root);
    if (conversion.has_values) pass_on_variables(conversion, *root);
    if (whole.is_null())
      whole = std::move(*root);
    else
      merge_as_deploy(whole, std::move(*root));
  }
  return whole;
}

void sort_by_name(yaml::YamlValue* mapping) {
  if (mapping != nullptr) std::ranges::sort(mapping->entries, {}, &yaml::YamlField::key);
}

void sort_services(yaml::YamlValue& services) {
  sort_by_name(&services);
  for (yaml::YamlField& service : services.entries)
    for (const std::string_view key : {"environment", "networks"}) sort_by_name(yaml::value_in(service.value, key));
}

}  // namespace

std::optional<yaml::YamlValue> read_as_written(Conversion& conversion, const model::Cluster& cluster,
                                               const model::StackSource& stack) {
  yaml::YamlValue root = merge_written_files(conversion, cluster, stack);
  const bool is_whole = !stack.given || !conversion.inputs.part_of_stack;
  if (conversion.errors.empty() && is_whole) check_defined(conversion, root);
  if (!conversion.errors.empty()) return std::nullopt;
  sort_services(yaml::mapping_in(root, "services"));
  return root;
}

}  // namespace planner::compose
