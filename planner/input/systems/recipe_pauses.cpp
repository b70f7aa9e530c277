// A recipe is known by its text and not by a label, so a user who changes its timeouts loses the measured figure.
#include "planner/input/systems/recipe_pauses.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>

namespace planner::systems {
namespace {

struct MeasuredRecipe {
  std::string_view name;
  model::Pauses pauses;                   // The figures come from the README of the recipe.
  std::array<std::string_view, 3> marks;  // Each member has all of these texts in its command or its variables.
};

constexpr std::array<MeasuredRecipe, 3> kMeasuredRecipes{{
    {"postgres", {31, 11}, {"/etc/patroni/after-promotion", " ttl: 20\n", " loop_wait: 2\n    retry_timeout: 9\n"}},
    {"redis",
     {8, 1},
     {"swarmplan:writable-seconds", "down-after-milliseconds main 5000\n", "failover-timeout main 10000\n"}},
    {"mariadb",
     {8, 8},
     {"--enforce-storage-engine=InnoDB\n", "--tcp-keepalive-probes=3\n",
      "--wsrep-provider-options=pc.recovery=false;gcache.size=256M\n"}},
}};

std::string scripts_of(const model::Service& service) {
  std::string text;
  for (const model::Text& word : service.entrypoint) text += *word + "\n";
  for (const model::Text& word : service.command) text += *word + "\n";
  for (const model::Pair& variable : service.env) text += *variable.value + "\n";
  return text;
}

/// The proxy of a recipe decides how soon clients reach another member.
bool is_proxy_with_other_checks(const model::Service& service) {
  const std::string text = scripts_of(service);
  return text.find("on-marked-down shutdown-sessions") != std::string::npos &&
         text.find("/tmp/haproxy.cfg") != std::string::npos &&
         text.find(" inter 1s fall 3 rise 1 ") == std::string::npos;
}

/// Returns null if the service is not a member of a recipe.
const MeasuredRecipe* recipe_with_member(const model::Service& service) {
  const std::string text = scripts_of(service);
  const auto is_there = [&](std::string_view mark) { return text.find(mark) != std::string::npos; };
  for (const MeasuredRecipe& recipe : kMeasuredRecipes)
    if (std::ranges::all_of(recipe.marks, is_there)) return &recipe;
  return nullptr;
}

}  // namespace

std::optional<model::Pauses> pauses_of_recipe(std::string_view name) {
  const auto* const found = std::ranges::find(kMeasuredRecipes, name, &MeasuredRecipe::name);
  return found == kMeasuredRecipes.end() ? std::nullopt : std::optional(found->pauses);
}

void mark_recipes(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums) {
  if (quorums.empty()) return;
  std::map<std::string_view, const MeasuredRecipe*> members;
  for (const NamedService& named : services) {
    if (named.service->entrypoint.empty()) continue;
    if (named.service->fact<is_proxy_with_other_checks>()) return;
    if (const MeasuredRecipe* recipe = named.service->fact<recipe_with_member>())
      members.emplace(named.service->name, recipe);
  }
  const auto is_member = [&](const std::string& name) { return members.contains(name); };
  for (model::DataQuorum& quorum : quorums)
    if (!quorum.services.empty() && std::ranges::all_of(quorum.services, is_member))
      quorum.measured = members.at(quorum.services.front())->pauses;
}

}  // namespace planner::systems
