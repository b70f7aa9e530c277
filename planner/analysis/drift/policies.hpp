#pragma once
// Policies of a service, part by part. The parts have the names that `docker service update` gives them: the failure
// action of an update is "failure-action", as in --update-failure-action.
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::drift {

using PolicyParts = std::map<std::string, model::Text, std::less<>>;

/// Those that have a value.
PolicyParts parts_of(const model::UpdatePolicy& policy);
PolicyParts parts_of(const model::RestartPolicy& policy);
PolicyParts parts_of(const model::Healthcheck& check);  // without its test

/// A part, and its value where nobody gives one.
struct UsualPart {
  std::string_view name, value;
};

extern const std::span<const UsualPart> usual_update, usual_restart, usual_check;  // also of a rollback

/// "1m30s" is "90s".
bool is_same_value(std::string_view a, std::string_view b);

}  // namespace planner::drift
