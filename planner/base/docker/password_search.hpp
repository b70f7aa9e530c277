#pragma once
// The steps of the search for passwords. Other modules use passwords.hpp.
#include <string_view>
#include <vector>

#include "planner/base/docker/passwords.hpp"

namespace planner::docker {

/// Says how clearly the surroundings of a value show that it is a password.
enum class Evidence {
  none,
  weak,    // The value must look generated, as that of PASSWORD_ADMIN.
  fair,    // The value must be no address, file name or number, as that of STRIPE_KEY.
  strong,  // Any value counts, as that of DB_PASSWORD.
};

Evidence evidence_of_name(std::string_view name);

/// Returns whether the value is one word of some length that has both letters and digits.
bool looks_generated(std::string_view value);

/// Adds the candidate, or its part that is secret, and returns true. Adds no variable, path or switch.
bool add_password(std::string_view text, Password candidate, Evidence evidence, std::vector<Password>& found);

/// In a file, a blank does not end the value of a line NAME=value. A command has a null byte between its arguments.
enum class Searched { file, command };

void add_passwords_by_name(std::string_view text, Searched kind, std::vector<Password>& found);

void add_passwords_by_form(std::string_view text, std::vector<Password>& found);

}  // namespace planner::docker
