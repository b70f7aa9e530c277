#include "planner/input/stackfile/update_policy.hpp"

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

model::UpdatePolicy update_policy(const model::Service& service) {
  return filled(service.update, {1, "10s", "rollback", "30s", "stop-first"});
}

model::UpdatePolicy rollback_policy(const model::Service& service) {
  return filled(service.rollback, {1, {}, "pause", "30s", update_policy(service).order});
}

}  // namespace planner::stackfile
