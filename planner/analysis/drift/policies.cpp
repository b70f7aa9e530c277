// The policies of a service, part by part, and their defaults.
// Source of the defaults: github.com/moby/swarmkit api/defaults/service.go. A health check takes its own from the
// image.
#include <fmt/format.h>

#include <optional>

#include "planner/analysis/drift/setting_comparison.hpp"
#include "planner/base/docker/docker_values.hpp"

namespace planner::drift {
namespace {

constexpr UsualPart kUpdateParts[] = {{"parallelism", "1"},        {"delay", "0s"},
                                      {"failure-action", "pause"}, {"monitor", "5s"},
                                      {"max-failure-ratio", "0"},  {"order", "stop-first"}};
constexpr UsualPart kRestartParts[] = {{"condition", "any"}, {"delay", "5s"}, {"max-attempts", "0"}, {"window", "0s"}};
constexpr UsualPart kCheckParts[] = {{"interval", "0s"}, {"timeout", "0s"}, {"start-period", "0s"}, {"retries", "0"}};

void put(PolicyParts& parts, const char* name, const model::Text& value) {
  if (!model::is_blank(value)) parts.emplace(name, value);
}

template <class Number>
void put(PolicyParts& parts, const char* name, const model::Value<Number>& value) {
  if (value.is_given()) parts.emplace(name, model::Text(fmt::format("{}", *value), value.where, value.how()));
}

}  // namespace

const std::span<const UsualPart> usual_update = kUpdateParts, usual_restart = kRestartParts, usual_check = kCheckParts;

PolicyParts parts_of(const model::UpdatePolicy& policy) {
  PolicyParts parts;
  put(parts, "parallelism", policy.parallelism);
  put(parts, "delay", policy.delay);
  put(parts, "failure-action", policy.failure_action);
  if (policy.monitor.has_variable() || !is_same_value(*policy.monitor, "0s"))  // 0 is the default too
    put(parts, "monitor", policy.monitor);
  put(parts, "max-failure-ratio", policy.max_failure_ratio);
  put(parts, "order", policy.order);
  return parts;
}

PolicyParts parts_of(const model::RestartPolicy& policy) {
  PolicyParts parts;
  put(parts, "condition", policy.condition);
  put(parts, "delay", policy.delay);
  put(parts, "max-attempts", policy.max_attempts);
  put(parts, "window", policy.window);
  return parts;
}

PolicyParts parts_of(const model::Healthcheck& check) {
  PolicyParts parts;
  put(parts, "interval", check.interval);
  put(parts, "timeout", check.timeout);
  put(parts, "start-period", check.start_period);
  put(parts, "retries", check.retries);
  return parts;
}

bool is_same_value(std::string_view a, std::string_view b) {
  if (a == b) return true;
  const std::optional<double> one = docker::parse_docker_duration(a), other = docker::parse_docker_duration(b);
  return one && one == other;
}

}  // namespace planner::drift
