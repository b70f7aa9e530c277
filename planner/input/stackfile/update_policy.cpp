#include "planner/input/stackfile/update_policy.hpp"

#include <cmath>

#include "planner/base/docker/docker_values.hpp"

namespace planner::stackfile {
namespace {

model::UpdatePolicy filled(const std::optional<model::UpdatePolicy>& given, model::UpdatePolicy defaults) {
  if (!given) return defaults;
  const auto take = [](model::Text& to, const model::Text& from) {
    if (!model::is_blank(from)) to = from;
  };
  if (given->parallelism.is_given()) defaults.parallelism = given->parallelism;
  take(defaults.delay, given->delay);
  take(defaults.failure_action, given->failure_action);
  take(defaults.monitor, given->monitor);
  take(defaults.order, given->order);
  defaults.max_failure_ratio = given->max_failure_ratio;
  return defaults;
}

}  // namespace

bool may_end_well(const model::Service& service) {
  const bool stays_ended = service.restart_condition() == "none" || service.restart_condition() == "on-failure";
  return stays_ended && service.ports.empty() && !has_health_check(service);
}

// Swarm takes a task that ends while it is monitored for a failure, even with the exit code 0. A rollback would then
// run the old version again.
model::UpdatePolicy update_policy(const model::Service& service) {
  if (model::is_run_once(service)) {
    model::UpdatePolicy policy = filled(service.update, {1, {}, {}, {}, "stop-first"});
    policy.failure_action = {"continue", policy.failure_action.where};
    return policy;
  }
  if (!may_end_well(service)) return filled(service.update, {1, "10s", "rollback", "30s", "stop-first"});
  const bool has_several_tasks = service.is_global() || service.count() > 1;
  return filled(service.update, {1, has_several_tasks ? "10s" : model::Text(), "continue", {}, "stop-first"});
}

model::UpdatePolicy rollback_policy(const model::Service& service) {
  return filled(service.rollback, {1, {}, "pause", "30s", update_policy(service).order});
}

bool disables_health_check(const model::Service& service) {
  if (!service.healthcheck) return false;
  const yaml::YamlValue* check = service.other_keys.get("healthcheck");
  const yaml::YamlValue* disable = check == nullptr ? nullptr : check->get("disable");
  if (disable != nullptr && docker::docker_boolean(disable->text) == true) return true;
  return !service.healthcheck->test.empty() && service.healthcheck->test.front() == "NONE";
}

bool has_health_check(const model::Service& service) {
  return service.healthcheck && !service.healthcheck->test.empty() && !disables_health_check(service);
}

int delay_of(const std::optional<model::UpdatePolicy>& policy) {
  const double seconds = policy ? docker::parse_docker_duration(*policy->delay).value_or(0) : 0;
  return seconds > 0 ? model::bounded(static_cast<std::int64_t>(std::ceil(seconds))) : 0;
}

}  // namespace planner::stackfile
