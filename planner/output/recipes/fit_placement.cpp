// A recipe has its own placement. The old placement is left over only if it did more than pin one task to its data.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/output/recipes/fitting.hpp"

namespace planner::recipes {
namespace {

using yaml::YamlValue;

/// Classifies the nodes that a constraint asks for.
enum class Demand { managers, other_role, linux_nodes, chosen_nodes, restriction };

/// Returns true for a label that restricts the location of data or the platform. docs/recipes.md gives examples.
bool names_place_or_platform(std::string label) {
  constexpr std::string_view kParts =
      "region zone group datacenter datacentre country continent location provider cloud tenant environment platform "
      "compliance secur encrypt";
  constexpr std::string_view kWords = " dc az site city geo rack env stage tier arch architecture os pci gdpr hipaa ";
  std::ranges::replace_if(label, std::not_fn(text::is_ascii_alnum), ' ');
  const std::string joined = replaced(label, " ", "");
  const auto is_part = [&](const std::string& part) { return joined.find(part) != std::string::npos; };
  const auto is_word = [&](const std::string& word) { return text::is_listed(word, kWords); };
  return std::ranges::any_of(docker::split_template(kParts, ' '), is_part) ||
         std::ranges::any_of(docker::split_template(label, ' '), is_word);
}

Demand demand_of(const std::string& written) {
  constexpr std::string_view kLabels = "node.labels.";
  // No key may have a "$", so a constraint with a variable there is not read.
  const std::optional<docker::Constraint> asked = docker::parse_constraint(docker::with_variables_as(written, "$"));
  if (!asked) return Demand::restriction;
  const std::string key = text::lower_case(asked->key);
  if (key == "node.role")
    return text::same_word(asked->value, asked->equal ? "manager" : "worker") ? Demand::managers : Demand::other_role;
  if (!asked->equal) return Demand::restriction;
  if (key == "node.platform.os" && text::same_word(asked->value, "linux")) return Demand::linux_nodes;
  const bool is_mark = key.starts_with(kLabels) && !names_place_or_platform(key.substr(kLabels.size()));
  return is_mark || key == "node.hostname" || key == "node.id" ? Demand::chosen_nodes : Demand::restriction;
}

bool publishes_on_its_node(const OldService& old) {
  return std::ranges::any_of(old.as_read().all, [](const OldSetting& each) {
    const YamlValue* mode = each.kind == OldSetting::Kind::port ? each.value.get("mode") : nullptr;
    return mode != nullptr && mode->text != "ingress";
  });
}

/// Returns the demands that the recipe's own placement replaces.
std::vector<Demand> replaced_demands(const Fitting& fitting, const std::vector<Demand>& demands) {
  std::vector<Demand> all{Demand::managers, Demand::linux_nodes};
  const bool runs_on_managers = fitting.recipe.name == "traefik";
  if (!runs_on_managers) all.push_back(Demand::other_role);
  // Clients reach a port in host mode only on the old node, and that may be a worker.
  const bool may_lose_clients =
      runs_on_managers && publishes_on_its_node(fitting.old) && std::ranges::count(demands, Demand::managers) == 0;
  if (!may_lose_clients) all.push_back(Demand::chosen_nodes);
  return all;
}

/// The constraint may have led to files that only the old node has.
void warn_of_mounts(Fitting& fitting) {
  std::vector<std::string> targets;
  for (const OldSetting& mount : fitting.moved_mounts)
    if (!is_time_zone_file(mount)) targets.push_back(text::shortened(mount.name));
  if (targets.empty()) return;
  fitting.warn(
      fmt::format("{} no longer stays on its old node, so each node of the recipe needs what is mounted at {}.",
                  fitting.old.name(), text::enumerate(targets)));
}

void remove_replaced_constraints(Fitting& fitting, std::vector<YamlValue>& constraints) {
  std::vector<Demand> demands;
  demands.reserve(constraints.size());
  for (const YamlValue& constraint : constraints) demands.push_back(demand_of(constraint.text));
  const std::vector<Demand> gone = replaced_demands(fitting, demands);
  const auto is_gone = [&](Demand demand) { return std::ranges::count(gone, demand) > 0; };
  std::erase_if(constraints, [&](const YamlValue& each) { return is_gone(demand_of(each.text)); });

  const bool has_members = is_gone(Demand::other_role);
  const auto has_pinned_it = [&](Demand demand) {
    return is_gone(demand) && (demand == Demand::chosen_nodes || (has_members && demand != Demand::linux_nodes));
  };
  if (std::ranges::any_of(demands, has_pinned_it)) warn_of_mounts(fitting);
}

}  // namespace

void fit_placement(Fitting& fitting) {
  std::optional<OldSetting> placement = fitting.old.take(OldSetting::Kind::key, "deploy.placement");
  if (!placement) return;
  YamlValue& rest = placement->value;
  yaml::take(rest, "preferences");
  yaml::take(rest, "max_replicas_per_node");
  if (YamlValue* constraints = yaml::value_in(rest, "constraints")) {
    remove_replaced_constraints(fitting, constraints->items);
    if (constraints->is_null() || yaml::is_empty(*constraints)) yaml::take(rest, "constraints");
  }
  if (!yaml::is_empty(rest)) fitting.old.leave(std::move(*placement));
}

}  // namespace planner::recipes
