#pragma once
// The forms that texts and numbers of a stack file must have, and whether the client or the engine refuses others.
#include <span>
#include <string_view>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

enum class Form {
  any,
  check_time,
  duration,
  duration_from_zero,
  endpoint_mode,
  failure_action,
  from_zero,
  image,
  memory,
  mount_type,
  order,
  ports,
  processors,
  propagation,
  ratio,
  replicas,
  restart,
  restart_condition,
  service_mode,
  task_template,
  volume,
  words,
};

/// `engine` refuses only after the client has created networks, secrets and configs.
enum class Refuser { client, engine };

struct FormCheck {
  bool (*fits)(const yaml::YamlValue& scalar);
  std::string_view expected;  // "a duration such as 1m30s"
  Refuser by = Refuser::client;
  Form syntax = Form::any;  // It is set for durations and templates, whose errors have fixes of their own.
};

/// Returns the checks for a scalar without variables, in Docker's order.
std::span<const FormCheck> checks_of(Form form);

}  // namespace planner::docker
