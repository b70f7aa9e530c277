#include "planner/commands/pipeline/start_project.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/base/docker/names.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::pipeline {
namespace {

/// Compose's own order, then the usual names of a stack file.
constexpr std::array<std::string_view, 8> kComposeFileNames{
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
    "stack.yml",    "stack.yaml",  "docker-stack.yml",   "docker-stack.yaml"};

std::span<const yaml::YamlField> services_written_in(const yaml::YamlValue& file) {
  const yaml::YamlValue* services = file.get("services");
  return services == nullptr ? std::span<const yaml::YamlField>() : services->entries;
}

std::vector<std::string> services_fitting(const stackfile::TestedRecipe& recipe,
                                          std::span<const yaml::YamlValue> files) {
  std::set<std::string> names;
  for (const yaml::YamlValue& file : files)
    for (const yaml::YamlField& service : services_written_in(file))
      if (stackfile::recipe_for(stackfile::read_service(service)) == &recipe) names.insert(service.key);
  return {names.begin(), names.end()};
}

std::string names_of_files(const RecipeOrder& order) {
  std::vector<std::string> names;
  names.reserve(order.files.size());
  for (const auto& [name, text] : order.files) names.push_back(name);
  return text::enumerate(names);
}

/// Empty if the service that was chosen can be replaced.
std::string why_not_replaceable(const RecipeOrder& order, const stackfile::TestedRecipe& recipe,
                                const std::vector<std::string>& fitting, const OrderedRecipe& ordered) {
  const std::string service = text::shortened(ordered.service);
  if (!docker::is_object_name(ordered.service))
    return fmt::format("--replace: \"{}\" is not the name of a service", service);
  if (order.service.empty() && fitting.size() > 1)
    return fmt::format("{} run {}; choose one with --replace", text::enumerate(fitting), recipe.product);
  if (order.files_named && order.service.empty() && fitting.empty())
    return fmt::format("no service of {} runs {}; name one with --replace", names_of_files(order), recipe.product);
  if (order.files_named && ordered.found_in.empty())
    return fmt::format("there is no service {} in {}; write the recipe before you take the service out", service,
                       names_of_files(order));
  if (order.service.empty() && fitting.empty() && !ordered.found_in.empty())
    return fmt::format("the service {} of {} does not seem to run {}; give the recipe a name with --replace", service,
                       names_of_files(order), recipe.product);
  return "";
}

}  // namespace

std::span<const std::string_view> compose_file_names() { return kComposeFileNames; }

OrderedRecipe order_recipe(const RecipeOrder& order) {
  const stackfile::TestedRecipe& recipe = *stackfile::find_recipe(order.recipe);
  OrderedRecipe ordered;
  std::vector<yaml::YamlValue> files;
  for (const auto& [name, text] : order.files) {
    yaml::YamlReading reading = yaml::read_yaml(text, name);
    if (!reading.findings.empty()) ordered.findings = std::move(reading.findings);
    files.push_back(reading.root ? std::move(*reading.root) : yaml::YamlValue());
  }
  if (!ordered.findings.empty()) return ordered;

  const std::vector<std::string> fitting = services_fitting(recipe, files);
  ordered.service = order.service;
  if (ordered.service.empty()) ordered.service = fitting.empty() ? std::string(recipe.service) : fitting.front();
  for (std::size_t i = 0; i < files.size(); ++i)
    if (std::ranges::count(services_written_in(files[i]), ordered.service, &yaml::YamlField::key) > 0)
      ordered.found_in.push_back(order.files[i].first);
  ordered.refusal = why_not_replaceable(order, recipe, fitting, ordered);
  if (!ordered.refusal.empty()) return ordered;

  std::optional<recipes::OldService> old;
  if (!ordered.found_in.empty()) old.emplace(ordered.service, files);
  ordered.written = recipes::write_recipe(recipe, ordered.service, std::move(old));
  return ordered;
}

}  // namespace planner::pipeline
