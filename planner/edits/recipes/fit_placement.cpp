// A recipe has its own placement, which replaces the pins of the old service. It takes over a constraint on the role or
// the operating system. Any other constraint is left over.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/input/stackfile/mere_pin.hpp"

namespace planner::recipes {
namespace {

using yaml::YamlValue;

/// Returns "node.role == manager", "node.role == worker" or "node.platform.os == linux" for any spelling of these, and
/// else an empty string.
std::string role_or_system(const std::string& written) {
  const std::optional<docker::Constraint> asked = docker::parse_constraint(written);
  if (!asked || docker::holds_variable(written)) return "";
  if (text::same_word(asked->key, "node.role") && docker::holds(*asked, "manager") != docker::holds(*asked, "worker"))
    return docker::holds(*asked, "manager") ? "node.role == manager" : "node.role == worker";
  const bool is_linux =
      text::same_word(asked->key, "node.platform.os") && asked->equal && docker::holds(*asked, "linux");
  return is_linux ? "node.platform.os == linux" : "";
}

/// The old service may have had these files on only one node.
void warn_of_mounts(Fitting& fitting, bool was_pinned) {
  std::vector<std::string> targets;
  for (const OldSetting& mount : fitting.moved_mounts)
    if (!is_time_zone_file(mount)) targets.push_back(text::shortened(mount.name));
  if (targets.empty()) return;
  if (fitting.recipe.name != "traefik" || was_pinned)
    fitting.written.doubts.push_back(
        fmt::format("Its nodes all need what is mounted at {}.", text::enumerate(targets)));
  if (was_pinned)
    fitting.warn(
        fmt::format("{} no longer stays on its old node, so each node of the recipe needs what is mounted at {}.",
                    fitting.old.name(), text::enumerate(targets)));
}

/// Gives all services of the recipe the constraint. Returns false if Traefik, which needs managers, cannot have it.
bool carry_over(Fitting& fitting, const std::string& constraint) {
  if (fitting.recipe.name == "traefik" && constraint.starts_with("node.role")) return constraint.ends_with("manager");
  for (const yaml::YamlField& service : fitting.stack.original_value({"services"}).entries)
    if (service.value.get("deploy")->get("placement") != nullptr)
      fitting.stack.set_items({"services", service.key, "deploy", "placement", "constraints"}, 0, 0, {constraint});
  return true;
}

/// Returns true if the recipe runs on other nodes than the old service did.
bool remove_replaced_constraints(Fitting& fitting, std::vector<YamlValue>& constraints) {
  const bool is_proxy = fitting.recipe.name == "traefik";
  const std::size_t all = constraints.size();
  std::vector<std::string> carried;
  std::erase_if(constraints, [&](const YamlValue& each) {
    const std::string plain = role_or_system(each.text);
    if (plain.empty() || !carry_over(fitting, plain)) return false;
    carried.push_back(plain);
    return true;
  });
  if (!is_proxy && !carried.empty()) {
    fitting.stack.set_written({"services", std::string(fitting.recipe.service), "deploy"}, "placement",
                              fmt::format("placement: {{constraints: [{}]}}", fmt::join(carried, ", ")));
    fitting.warn(fmt::format("The recipe keeps the constraint {}, so its three nodes must meet that.",
                             text::enumerate(carried)));
  }

  // Clients reach a port in host mode only on the old node, and that may be a worker.
  const bool may_lose_clients = is_proxy && std::ranges::any_of(fitting.old.as_read().all, is_host_port) &&
                                std::ranges::count(carried, "node.role == manager") == 0;
  std::erase_if(constraints, [&](const YamlValue& each) {
    if (may_lose_clients || !stackfile::is_mere_pin(each.text, fitting.old.service())) return false;
    fitting.written.removed_pins.push_back(each.text);
    return true;
  });
  return is_proxy ? !fitting.written.removed_pins.empty() : constraints.size() < all;
}

}  // namespace

void fit_placement(Fitting& fitting) {
  std::optional<OldSetting> placement = fitting.old.take(OldSetting::Kind::key, "deploy.placement");
  if (!placement) return warn_of_mounts(fitting, false);
  bool was_pinned = false;
  YamlValue& rest = placement->value;
  yaml::take(rest, "preferences");
  yaml::take(rest, "max_replicas_per_node");
  if (YamlValue* constraints = yaml::value_in(rest, "constraints")) {
    was_pinned = remove_replaced_constraints(fitting, constraints->items);
    for (const YamlValue& each : constraints->items) fitting.written.lacks_constraints.push_back(each.text);
    if (constraints->is_null() || yaml::is_empty(*constraints)) yaml::take(rest, "constraints");
  }
  warn_of_mounts(fitting, was_pinned);
  if (!yaml::is_empty(rest)) fitting.old.leave(std::move(*placement));
}

}  // namespace planner::recipes
