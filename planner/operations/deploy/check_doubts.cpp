// Refuses a deploy for a problem of the files, but only if it would do a harm that the running service does not have.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/operations/deploy/service_data.hpp"

namespace planner::deploy {
namespace {

using When = text::HarmfulSetting::When;

/// With one task on each node, every member of a quorum may have a node with its own data.
bool may_spread(const model::Service& service, const Swarm& swarm, When when) {
  const int homes = when == When::spread && service.max_per_node == 1 && !service.is_global() ? service.count() : 1;
  return std::ssize(usable_nodes(fitting_nodes(swarm, service))) > homes;
}

bool begins_to_spread(const ServiceChange& change, const Swarm& swarm, When when) {
  if (!may_spread(change.target, swarm, when)) return false;
  if (change.running == nullptr || !may_spread(*change.running, swarm, when)) return true;
  return change.changes("volumes") || (change.target.count() > 1 && change.running->count() < 2);
}

bool faces_internet(const Check& check) {
  const auto is_reached = [](const Node& node) {
    return outage::has_public_address(node) || live::label_of(node, "role") == "loadbalancer";
  };
  return (check.request.spec && check.request.spec->faces_internet) ||
         std::ranges::any_of(check.swarm.nodes, is_reached);
}

bool publishes(const RunningService& running, const std::string& target) {
  return std::ranges::any_of(
      running.ports, [&](const model::PortMapping& port) { return std::to_string(port.target.value_or(0)) == target; });
}

/// A key that only Compose has, such as `profiles` or `env_file`, may change any setting, or remove the service.
bool changes_setting(const ServiceChange& change, const std::string& setting) {
  const bool is_known = live::is_known_setting(setting);
  if (change.action == Action::remove) return !is_known;
  return change.running == nullptr || change.changes(is_known ? setting : "");
}

bool does_new_harm(const Check& check, const ServiceChange& change, const Doubt::Setting& doubted) {
  if (doubted.when == When::changed) return changes_setting(change, doubted.setting);
  if (change.action == Action::remove || doubted.when == When::joined) return false;
  if (doubted.when == When::spread || doubted.when == When::split)
    return begins_to_spread(change, check.swarm, doubted.when);
  if (doubted.when == When::exposed && !faces_internet(check)) return false;
  if (change.running == nullptr) return true;
  if (doubted.when == When::created) return false;
  if (doubted.when == When::restarted) return change.restarts;
  if (doubted.when == When::published || doubted.when == When::exposed)
    return !publishes(*change.running, doubted.setting);
  const stackfile::KeptData running = ServiceData(*change.running, *change.running, check.request).kept;
  return !running.must_last || !running.unmounted;
}

void refuse_for_doubt(const Check& check, const ServiceChange& change, Problem problem, When when) {
  if (when != When::changed) problem.service = change.name();
  if (when == When::spread || when == When::split) {
    problem.allow = {"unpinned:" + change.name(), "data:" + change.name()};
    if (std::ranges::count(check.changes.refusals, problem.allow, &Problem::allow) > 0) return;
  }
  check.refuse(std::move(problem));
}

/// A variable that `environment` or an env file only names gets no value if it is not set, and Docker does not warn.
void check_bare_variables(const Check& check, const RequestedStack& stack, const ServiceChange& change) {
  if (change.running == nullptr || change.requested == nullptr || change.action == Action::none) return;
  const auto in_env_files = stack.unset_names.find(change.requested->key());
  for (const model::Pair& running : change.running->env) {
    const auto is_it = [&](const model::Pair& variable) { return *variable.name == *running.name; };
    const auto requested = std::ranges::find_if(change.target.env, is_it);
    const bool is_only_named = requested != change.target.env.end() ? !requested->value.is_given()
                                                                    : in_env_files != stack.unset_names.end() &&
                                                                          in_env_files->second.contains(*running.name);
    if (running.has_value() && is_only_named)
      check.refuse(
          {change.name(),
           fmt::format("The variable {} is not set, so {} would lose its value.", *running.name, change.name()),
           "Set it in your shell or in an env file. If the service no longer needs it, remove it from its "
           "environment."});
  }
}

}  // namespace

void check_doubts(const Check& check) {
  for (const StackChanges& stack : check.changes.stacks)
    for (const ServiceChange& change : stack.services) check_bare_variables(check, *stack.stack, change);
  for (const StackChanges& stack : check.changes.stacks)
    for (const Doubt& doubt : stack.stack->doubts)
      for (const Doubt::Setting& setting : doubt.settings)
        for (const ServiceChange& change : stack.services)
          if ((setting.key.empty() || change.name() == stack.stack->name + "_" + setting.key) &&
              does_new_harm(check, change, setting))
            refuse_for_doubt(check, change, doubt.problem, setting.when);
}

}  // namespace planner::deploy
