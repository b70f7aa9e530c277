// Applies [services.NAME] of the spec to the service of the same name in the compose files. Values of the spec win,
// environment and labels are merged by name, and lists are appended.
#include <algorithm>
#include <tuple>
#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

template <class T>
void append_all(std::vector<T>& to, const std::vector<T>& from) {
  to.insert(to.end(), from.begin(), from.end());
}

void take_place(model::Service& to, const model::Service& spec) {
  to.on = spec.on;
  to.on_written = spec.on_written;
  to.where = spec.where;
  to.arch = spec.arch;
  to.edge = spec.edge;
  append_all(to.constraints, spec.constraints);
  if (spec.is_global() || spec.replicas.is_given()) {
    to.mode = model::mode_of(spec.is_global(), to.is_job());
    to.replicas = spec.replicas;
    to.per_zone = spec.per_zone;
  }
  to.strict_zone = spec.strict_zone;
  if (spec.spread_written || !to.spread_written) to.preferences = spec.preferences;
  to.spread_written = to.spread_written || spec.spread_written;
  if (spec.max_per_node) to.max_per_node = spec.max_per_node;
}

void take_pairs(std::vector<model::Pair>& to, const std::vector<model::Pair>& from) {
  for (const model::Pair& pair : from) {
    std::erase_if(to, [&](const model::Pair& each) { return each.name == *pair.name && !each.value.is_given(); });
    const auto old = std::ranges::find_if(to, [&](const model::Pair& each) { return each.name == *pair.name; });
    if (old == to.end())
      to.push_back(pair);
    else
      old->value = pair.value;
  }
}

void take_process(model::Service& to, const model::Service& spec) {
  if (spec.image.is_given()) to.image = spec.image;
  if (!spec.command.empty()) {
    to.command = spec.command;
    to.command_is_shell = spec.command_is_shell;
  }
  if (!spec.entrypoint.empty()) {
    to.entrypoint = spec.entrypoint;
    to.entrypoint_is_shell = spec.entrypoint_is_shell;
  }
  take_pairs(to.env, spec.env);
  std::stable_partition(to.env.begin(), to.env.end(), [](const model::Pair& each) { return each.value.is_given(); });
  take_pairs(to.labels, spec.labels);
  std::ranges::stable_sort(to.labels, {}, [](const model::Pair& each) { return std::tie(*each.name); });
  if (spec.stop_grace_period) to.stop_grace_period = spec.stop_grace_period;
  if (!spec.healthcheck) return;
  if (to.healthcheck && only_sets_start_period(*spec.healthcheck)) {
    to.healthcheck->start_period = spec.healthcheck->start_period;
    return;
  }
  to.healthcheck = spec.healthcheck;
  yaml::take(to.other_keys, "healthcheck");
}

void take_connections(model::Service& to, const model::Service& spec) {
  append_all(to.ports, spec.ports);
  for (const model::Attachment& network : spec.networks)
    if (std::ranges::none_of(to.networks, [&](const model::Attachment& old) { return old.name == *network.name; }))
      to.networks.push_back(network);
  for (const model::Mount& mount : spec.volumes) {
    std::erase_if(to.volumes, [&](const model::Mount& old) { return old.target == *mount.target; });
    to.volumes.push_back(mount);
  }
  append_all(to.secrets, spec.secrets);
  append_all(to.configs, spec.configs);
}

/// The spec's table replaces that of the files. A key such as `cpus` beside it in the spec stays.
void take_resources(std::optional<model::Resources>& to, const std::optional<model::Resources>& spec) {
  if (!spec) return;
  const model::Resources old = std::exchange(to, spec).value_or(model::Resources());
  const auto keep = [](auto& value, const auto& other) {
    if (other.is_given() && other.where.file <= 0) value = other;
  };
  keep(to->cpus, old.cpus);
  keep(to->memory, old.memory);
  keep(to->pids, old.pids);
}

}  // namespace

bool only_sets_start_period(const model::Healthcheck& check) {
  return check.start_period.is_given() && check.test.empty() && !check.interval.is_given() &&
         !check.timeout.is_given() && !check.retries.is_given();
}

model::Service with_spec(model::Service compose, const model::Service& spec) {
  take_place(compose, spec);
  take_process(compose, spec);
  take_connections(compose, spec);
  compose.uses = spec.uses;
  compose.compose_keys = spec.compose_keys;
  take_resources(compose.limit, spec.limit);
  take_resources(compose.reserve, spec.reserve);
  if (spec.restart) compose.restart = spec.restart;
  if (spec.update) compose.update = spec.update;
  if (spec.rollback) compose.rollback = spec.rollback;
  return compose;
}

}  // namespace planner::compose
