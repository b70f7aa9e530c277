#include "planner/analysis/advice/replacement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"

namespace planner::advice {
namespace {

std::string_view engine_of(std::string_view product) {
  const catalogue::DatabaseEngine* engine = catalogue::engine_of_product(product);
  return engine == nullptr ? "" : engine->name;
}

/// Returns " with Galera", or nothing.
std::string own_replication(const model::Service& service) {
  const catalogue::Product* product = catalogue::product_served(service);
  return product == nullptr || product->replication.empty() ? "" : " " + std::string(product->replication);
}

/// A later file may add keys to a service of an earlier one.
void add_files_of(const yaml::YamlValue& value, std::set<int>& files) {
  for (const yaml::YamlField& entry : value.entries) {
    files.insert(entry.where.file);
    files.insert(entry.value.where.file);
    add_files_of(entry.value, files);
  }
  for (const yaml::YamlValue& item : value.items) files.insert(item.where.file);
}

/// Returns the folder with its final slash, or "" for the working directory.
std::string folder_of(const std::string& file) { return file.substr(0, file.rfind('/') + 1); }

const stackfile::TestedRecipe* usable_recipe(const model::Cluster& cluster, const model::Service& service) {
  const bool in_swarm = cluster.control == model::Control::centralized;
  return in_swarm && !service.placeholder ? stackfile::recipe_for(service) : nullptr;
}

bool has_three_managers(const model::Cluster& cluster) {
  return !cluster.has_layout() || model::managers_of(cluster.topology).size() >= 3;
}

/// Returns the weakness as a clause, or "" if the proxy is not weak.
std::string weakness_of_proxy(const EvaluatedCluster& evaluated, const application::Part& part,
                              const Replacement& replacement) {
  const auto is_fixed = [&](const model::Hazard& each) {
    return fixed_by_proxy_recipe(evaluated.cluster, replacement, each);
  };
  const bool stops = !part.fatal.nodes.empty() && !part.hindered();
  if (std::ranges::count(evaluated.cluster.hazards, model::RuleId::proxy_sees_one_node, &model::Hazard::rule_id) > 0)
    return "sees only the containers of its own node";
  const auto is_unpinned = [&](const model::Hazard& each) {
    return each.rule_id == model::RuleId::docker_socket_unpinned && each.service == part.id;
  };
  if (std::ranges::any_of(evaluated.cluster.hazards, is_unpinned) &&
      std::ranges::any_of(evaluated.cluster.hazards, is_fixed))
    return "runs on one node, which may not be a manager";
  if (stops) return "stops with its node";
  if (evaluated.verdict.weakest == nullptr && application::interrupted_parts(evaluated.verdict).contains(&part))
    return "is down while Swarm restarts its one task";
  return "";
}

}  // namespace

std::vector<std::string> files_with(const model::Cluster& cluster, const model::Service& service) {
  std::set<int> indices{model::origin_of(cluster, service).file};
  if (indices.contains(0)) return {};
  add_files_of(cluster.compose_source.tree.service(service.name)->value, indices);
  std::vector<std::string> files;
  for (const int index : indices)
    if (index > 0) files.push_back(cluster.compose_source.files[at(index)]);
  return files;
}

/// The recipe goes beside a spec with one stack, or else beside the files of the service.
RecipeCommand command_for(const model::Cluster& cluster, const Replacement& replacement) {
  const stackfile::TestedRecipe& recipe = *replacement.recipe;
  const model::Service& service = cluster.services[replacement.service];
  std::string folder = stackfile::default_folder(recipe);
  if (replacement.one_of_several) folder += "-" + service.name;
  if (const model::StackSource* stack = model::find_stack(cluster, service.stack);
      stack != nullptr && stack->is_listed() && !stack->files.empty())
    folder.insert(0, folder_of(cluster.compose[stack->files.front()].name));

  const std::vector<std::string> files = files_with(cluster, service);
  const std::vector<std::string>& anchors = cluster.has_given_stacks() ? files : cluster.compose_source.files;
  const std::string beside = anchors.empty() ? "" : folder_of(anchors.front());

  std::vector<std::string> words{"swarmplan", "init", "--recipe", std::string(recipe.name)};
  words.insert(words.end(), {"--replace", model::origin_of(cluster, service).key});
  for (const std::string& file : files) words.insert(words.end(), {"--in", file == "<stdin>" ? "-" : file});
  if (beside + folder != stackfile::default_folder(recipe)) words.push_back(beside + folder);
  return {text::shell_command(words), cluster.has_given_stacks() ? beside + folder : folder};
}

Replacement replacement_of_store(const model::Cluster& cluster, const ClusterIndex& index, std::size_t service) {
  const model::Service& own = cluster.services[service];
  const std::string_view product = catalogue::database_served(own);
  const stackfile::TestedRecipe* recipe = usable_recipe(cluster, own);
  Replacement replacement{.service = service, .engine = engine_of(product), .recipe = recipe};
  replacement.one_of_several = index.services_for(recipe) > 1;
  replacement.changes_product = recipe != nullptr && stackfile::changes_product(*recipe, own);
  return replacement;
}

std::string how_to_replicate(const model::Cluster& cluster, const Replacement& replacement) {
  const model::Service& service = cluster.services[replacement.service];
  if (replacement.has_own_recipe())
    return fmt::format("there is a tested {} for three nodes",
                       stackfile::product_in_recipe(*replacement.recipe, service));
  std::string words = fmt::format("for a cluster, replicate it{} on three nodes", own_replication(service));
  if (replacement.changes_product) words += fmt::format(", or change to a tested {}", replacement.recipe->product);
  if (const std::string why = stackfile::why_no_recipe(service); !why.empty()) words += ", because " + why;
  return words;
}

std::string cluster_words(const model::Cluster& cluster, const Replacement& replacement) {
  const model::Service& service = cluster.services[replacement.service];
  const std::string_view product = replacement.has_own_recipe()
                                       ? stackfile::product_in_recipe(*replacement.recipe, service)
                                       : catalogue::database_served(service);
  return product.empty() ? "a cluster on three nodes"
                         : fmt::format("{} {} cluster", product.find_first_of("AEIO") == 0 ? "an" : "a", product);
}

std::optional<Replacement> replacement_of_proxy(const EvaluatedCluster& evaluated) {
  const model::Cluster& cluster = evaluated.cluster;
  if (!has_three_managers(cluster)) return std::nullopt;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (!cluster.roles[i].proxy || service.is_global() || service.count() != 1 || service.per_zone) continue;
    const stackfile::TestedRecipe* recipe = usable_recipe(cluster, service);
    const auto part = std::ranges::find_if(evaluated.application.parts, [&](const application::Part& each) {
      return each.kind == application::PartKind::service && each.id == service.name;
    });
    if (recipe == nullptr || part == evaluated.application.parts.end() || !part->required) continue;
    Replacement replacement{.service = i, .recipe = recipe};
    replacement.weakness = weakness_of_proxy(evaluated, *part, replacement);
    if (replacement.weakness.empty()) continue;
    replacement.one_of_several = ClusterIndex(evaluated).services_for(recipe) > 1;
    return replacement;
  }
  return std::nullopt;
}

bool fixed_by_proxy_recipe(const model::Cluster& cluster, const Replacement& proxy, const model::Hazard& hazard) {
  if (hazard.rule_id == model::RuleId::proxy_sees_one_node) return true;
  return hazard.service == cluster.services[proxy.service].name &&
         (hazard.rule_id == model::RuleId::docker_socket_unpinned ||
          hazard.rule_id == model::RuleId::client_too_old_for_engine);
}

}  // namespace planner::advice
