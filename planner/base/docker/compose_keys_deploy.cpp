// The keys of `deploy`.
#include "planner/base/docker/compose_keys.hpp"

namespace planner::docker {
namespace {

constexpr ComposeKey kDeployKeys[] = {
    {"services.*.deploy", 0, kMap | kNull},
    {"services.*.deploy.endpoint_mode", 2, {kText, 0, Form::endpoint_mode}},
    {"services.*.deploy.labels", 0, {kList | kMap, kOnce}},
    {"services.*.deploy.labels.*", 0, kText | kNumber | kNull},
    {"services.*.deploy.labels.[]", 0, kText},
    {"services.*.deploy.mode", 0, {kText, 0, Form::service_mode}},
    {"services.*.deploy.placement", 0, kMap},
    {"services.*.deploy.placement.constraints", 0, kList},
    {"services.*.deploy.placement.constraints.[]", 0, kText},
    {"services.*.deploy.placement.max_replicas_per_node", 8, {kInteger, kCast, Form::from_zero}},
    {"services.*.deploy.placement.preferences", 3, kList},
    {"services.*.deploy.placement.preferences.[]", 3, kMap},
    {"services.*.deploy.placement.preferences.[].spread", 3, kText},
    {"services.*.deploy.replicas", 0, {kInteger, kCast, Form::replicas}},
    {"services.*.deploy.resources", 0, kMap},
    {"services.*.deploy.resources.limits", 0, kMap},
    {"services.*.deploy.resources.limits.cpus", 0, {kText, 0, Form::processors}},
    {"services.*.deploy.resources.limits.memory", 0, {kText, 0, Form::memory}},
    {"services.*.deploy.resources.limits.pids", 9, kInteger},
    {"services.*.deploy.resources.reservations", 0, kMap},
    {"services.*.deploy.resources.reservations.cpus", 0, {kText, 0, Form::processors}},
    {"services.*.deploy.resources.reservations.devices", kNever, kAny, Treatment::refused, Outcome::left_out,
     "deploy.resources.reservations.generic_resources"},
    {"services.*.deploy.resources.reservations.generic_resources", 5, kList},
    {"services.*.deploy.resources.reservations.generic_resources.[]", 5, kMap},
    {"services.*.deploy.resources.reservations.generic_resources.[].discrete_resource_spec", 5, kMap},
    {"services.*.deploy.resources.reservations.generic_resources.[].discrete_resource_spec.kind", 5, kText},
    {"services.*.deploy.resources.reservations.generic_resources.[].discrete_resource_spec.value", 5, kNumber},
    {"services.*.deploy.resources.reservations.memory", 0, {kText, 0, Form::memory}},
    {"services.*.deploy.restart_policy", 0, kMap},
    {"services.*.deploy.restart_policy.condition", 0, {kText, 0, Form::restart_condition}},
    {"services.*.deploy.restart_policy.delay", 0, {kText, 0, Form::duration_from_zero}},
    {"services.*.deploy.restart_policy.max_attempts", 0, {kInteger, kCast, Form::from_zero}},
    {"services.*.deploy.restart_policy.window", 0, {kText, 0, Form::duration_from_zero}},
    {"services.*.deploy.rollback_config", 7, kMap},
    {"services.*.deploy.rollback_config.delay", 7, {kText, 0, Form::duration}},
    {"services.*.deploy.rollback_config.failure_action", 7, kText},
    {"services.*.deploy.rollback_config.max_failure_ratio", 7, {kNumber, kCast, Form::ratio}},
    {"services.*.deploy.rollback_config.monitor", 7, {kText, 0, Form::duration}},
    {"services.*.deploy.rollback_config.order", 7, {kText, 0, Form::order}},
    {"services.*.deploy.rollback_config.parallelism", 7, {kInteger, kCast, Form::from_zero}},
    {"services.*.deploy.update_config", 0, kMap},
    {"services.*.deploy.update_config.delay", 0, {kText, 0, Form::duration_from_zero}},
    {"services.*.deploy.update_config.failure_action", 0, {kText, 0, Form::failure_action}},
    {"services.*.deploy.update_config.max_failure_ratio", 0, {kNumber, kCast, Form::ratio}},
    {"services.*.deploy.update_config.monitor", 0, {kText, 0, Form::duration_from_zero}},
    {"services.*.deploy.update_config.order", 4, {kText, 0, Form::order}},
    {"services.*.deploy.update_config.parallelism", 0, {kInteger, kCast, Form::from_zero}},
};

}  // namespace

std::span<const ComposeKey> deploy_keys() { return kDeployKeys; }

}  // namespace planner::docker
