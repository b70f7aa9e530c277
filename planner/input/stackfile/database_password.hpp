#pragma once
// The official images of PostgreSQL, MySQL and MariaDB refuse to create a database unless an environment variable sets
// or waives the superuser's password. This file says which variables a service can use, so that a missing password can
// be reported.
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Describes an environment variable that sets the password, or allows a database without one.
struct PasswordVariable {
  std::string_view name;
  /// The variable counts only with this value, such as "trust". If the field is empty, any non-empty value counts.
  std::string_view value = {};
};

/// Returns the variables of which the service must set at least one. The first is the usual choice, and also has a form
/// with _FILE. The list is empty unless the service runs an official entrypoint script that asks for a password.
std::vector<PasswordVariable> password_variables_of(const model::Service& service);

/// Returns true if any release of the three official images accepts the variable to set or waive the password.
bool is_password_variable(std::string_view name);

}  // namespace planner::stackfile
