#include "planner/commands/pipeline/start_project.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/edits/recipes/private_ports.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::pipeline {
namespace {

/// Compose's names come first, in its own order, and the usual names of a stack file follow.
constexpr std::array<std::string_view, 8> kComposeFileNames{
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
    "stack.yml",    "stack.yaml",  "docker-stack.yml",   "docker-stack.yaml"};

/// Returns no services if the file cannot be parsed.
std::vector<model::Service> services_in(const std::string& name, const std::string& text) {
  std::optional<stackfile::StackFile> stack = merge_stacks({{name, text}}, {name}, std::nullopt).stack;
  return stack ? std::move(stack->services) : std::vector<model::Service>();
}

/// "localstack" has no word that begins with "stack".
bool has_word_beginning(std::string_view name, std::string_view start) {
  for (std::size_t at = name.find(start); at != std::string_view::npos; at = name.find(start, at + 1))
    if (at == 0 || !text::is_ascii_alnum(name[at - 1])) return true;
  return false;
}

/// UserFiles holds the user's files, which are parsed once for any number of recipes.
struct UserFiles {
  std::vector<text::Finding> findings;
  stackfile::StackFile merged;
  std::map<std::string, std::vector<std::string>> with_service;  // Maps each service to the files that define it.
};

UserFiles read_user_files(const RecipeRequest& request) {
  UserFiles files;
  std::vector<std::string> names;
  for (const auto& [name, text] : request.files) {
    names.push_back(name);
    const yaml::YamlValue root = yaml::read_yaml(text, name).root.value_or(yaml::YamlValue());
    if (const yaml::YamlValue* services = root.get("services"))
      for (const yaml::YamlField& service : services->entries) files.with_service[service.key].push_back(name);
  }
  stackfile::StackReading reading = merge_stacks({request.files.begin(), request.files.end()}, names, std::nullopt);
  files.findings = std::move(reading.findings);
  files.merged = std::move(reading.stack).value_or(stackfile::StackFile());
  return files;
}

std::vector<std::string> services_fitting(const stackfile::TestedRecipe& recipe, const stackfile::StackFile& stack) {
  std::vector<std::string> names;
  for (const model::Service& service : stack.services)
    if (stackfile::recipe_for(service) == &recipe && !stackfile::changes_product(recipe, service))
      names.push_back(service.name);
  std::ranges::sort(names);
  return names;
}

/// Docker resolves the relative paths of all files from the folder of the first file.
recipes::ReadEnvFile env_file_reader(const RecipeRequest& request) {
  return [&request](const std::string& path) -> std::optional<std::string> {
    const std::string& first = request.files.front().first;
    if (!request.read) return std::nullopt;
    const model::FileReading file = request.read(text::path_from(first.substr(0, first.rfind('/') + 1), path));
    return file.why.empty() ? file.text : std::nullopt;
  };
}

std::string names_of_files(const RecipeRequest& request) {
  std::vector<std::string> names;
  names.reserve(request.files.size());
  for (const auto& [name, text] : request.files) names.push_back(name);
  return text::enumerate(names);
}

/// Returns an empty string if the chosen service can be replaced.
std::string why_not_replaceable(const RecipeRequest& request, const stackfile::TestedRecipe& recipe,
                                const std::vector<std::string>& fitting, const PreparedRecipe& prepared) {
  const std::string service = text::shortened(prepared.service);
  if (!docker::is_object_name(prepared.service))
    return fmt::format("--replace: \"{}\" is not the name of a service", service);
  if (request.service.empty() && fitting.size() > 1)
    return fmt::format("{} run {}; choose one with --replace", text::enumerate(fitting), recipe.product);
  if (request.files_named && request.service.empty() && fitting.empty())
    return fmt::format("no service of {} runs {}; name one with --replace", names_of_files(request), recipe.product);
  if (request.files_named && prepared.found_in.empty())
    return fmt::format("there is no service {} in {}; write the recipe before you take the service out", service,
                       names_of_files(request));
  if (request.service.empty() && fitting.empty() && !prepared.found_in.empty())
    return fmt::format("the service {} of {} does not seem to run {}; give the recipe a name with --replace", service,
                       names_of_files(request), recipe.product);
  return "";
}

/// Returns an empty string unless --replace names a service that runs another program, or differs from a service's name
/// only in case.
std::string why_not_meant(const std::string& name, const stackfile::TestedRecipe& recipe,
                          const stackfile::StackFile& stack) {
  const auto named = std::ranges::find(stack.services, name, &model::Service::name);
  if (named == stack.services.end()) {
    for (const model::Service& service : stack.services)
      if (text::same_word(service.name, name))
        return fmt::format("--replace: there is no service {}; did you mean {}?", name, service.name);
    return "";
  }
  const stackfile::TestedRecipe* fitting = stackfile::recipe_for(*named);
  std::string_view product = catalogue::database_in_image(*named);
  if (fitting != nullptr && !stackfile::changes_product(*fitting, *named))
    product = stackfile::product_in_recipe(*fitting, *named);
  if (fitting == &recipe || product.empty() || product == stackfile::product_in_recipe(recipe, *named)) return "";
  return fmt::format("--replace: {} runs {}, and the recipe runs {}; give the recipe another name", name, product,
                     recipe.product);
}

/// Returns an empty string unless the recipe could replace a service of another product, which the user must name
/// explicitly.
std::string offer_of_other_product(const stackfile::TestedRecipe& recipe, const stackfile::StackFile& stack) {
  for (const model::Service& service : stack.services)
    if (stackfile::recipe_for(service) == &recipe)
      return fmt::format("{0} runs {1}, and the recipe runs {2}; to change the product, add --replace {0}",
                         text::shortened(service.name), catalogue::database_in_image(service), recipe.product);
  return "";
}

PreparedRecipe prepare_recipe_from_files(const RecipeRequest& request, const UserFiles& files) {
  const stackfile::TestedRecipe& recipe = *stackfile::find_recipe(request.recipe);
  PreparedRecipe prepared;
  prepared.findings = files.findings;
  if (!prepared.findings.empty()) return prepared;
  const stackfile::StackFile& stack = files.merged;

  const std::vector<std::string> fitting = services_fitting(recipe, stack);
  prepared.service = request.service;
  if (prepared.service.empty()) prepared.service = fitting.empty() ? std::string(recipe.service) : fitting.front();
  if (files.with_service.contains(prepared.service)) prepared.found_in = files.with_service.at(prepared.service);
  if (request.service.empty() && fitting.empty()) prepared.refusal = offer_of_other_product(recipe, stack);
  if (prepared.refusal.empty()) prepared.refusal = why_not_replaceable(request, recipe, fitting, prepared);
  if (prepared.refusal.empty() && !request.service.empty())
    prepared.refusal = why_not_meant(request.service, recipe, stack);
  if (!prepared.refusal.empty()) return prepared;

  std::optional<recipes::OldService> old;
  for (const yaml::YamlField& service : stackfile::written_services(stack))
    if (service.key == prepared.service) old.emplace(stack.root, service, env_file_reader(request));
  const bool is_store = recipe.name != "traefik";
  const std::string on_ports = old && is_store ? recipes::settle_private_ports(*old, request.source) : "";
  prepared.written = recipes::write_recipe(recipe, prepared.service, stack.root, std::move(old));
  if (!prepared.written.is_complete) {
    prepared.refusal = fmt::format(
        "the settings of {} do not fit into the recipe; write the recipe in an empty folder, and copy them yourself",
        text::shortened(prepared.service));
    return prepared;
  }
  if (!on_ports.empty()) prepared.written.warn(on_ports);
  const auto& [stack_name, stack_text] = prepared.written.files.front();
  prepared.needs_labels = std::ranges::any_of(services_in(stack_name, stack_text), rules::is_pinned);
  if (prepared.found_in.empty() && !fitting.empty())
    prepared.written.notes.push_back(fmt::format(
        "There is no service {} in {}, so the recipe replaces nothing. To replace {}, name it with --replace.",
        prepared.service, names_of_files(request), text::shortened(fitting.front())));
  return prepared;
}

}  // namespace

std::span<const std::string_view> compose_file_names() { return kComposeFileNames; }

bool is_yaml_name(std::string_view name) {
  return !name.starts_with('.') && (name.ends_with(".yml") || name.ends_with(".yaml"));
}

bool is_named_like_compose_file(std::string_view name) {
  const std::string lower = text::lower_case(name);
  const auto has = [&](std::string_view start) { return has_word_beginning(lower, start); };
  return is_yaml_name(name) && (has("compose") || has("stack") || has("swarm")) && !has("override");
}

bool has_services(const std::string& name, const std::string& text) {
  const std::optional<yaml::YamlValue> root = yaml::read_yaml(text, name).root;
  if (!root) return text.starts_with("services:") || text.find("\nservices:") != std::string::npos;
  const yaml::YamlValue* services = root->get("services");
  const yaml::YamlValue* included = root->get("include");
  return (services != nullptr && !services->entries.empty()) || (included != nullptr && !included->items.empty());
}

PreparedRecipe prepare_recipe(const RecipeRequest& request) {
  return prepare_recipe_from_files(request, read_user_files(request));
}

std::vector<PreparedRecipe> prepare_recipes(
    const std::vector<std::pair<std::string, std::string>>& files, const model::FileLookup& read,
    const std::vector<std::pair<std::string, std::string>>& services_and_recipes, const model::StackSource* source) {
  if (services_and_recipes.empty()) return {};
  RecipeRequest request{
      .recipe = "", .service = "", .files = files, .files_named = true, .read = read, .source = source};
  const UserFiles user_files = read_user_files(request);
  std::vector<PreparedRecipe> all;
  all.reserve(services_and_recipes.size());
  for (const auto& [service, recipe] : services_and_recipes) {
    request.service = service;
    request.recipe = recipe;
    all.push_back(prepare_recipe_from_files(request, user_files));
  }
  return all;
}

}  // namespace planner::pipeline
