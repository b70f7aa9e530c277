#pragma once
// Combines what `docker … inspect` prints into one file: without secrets, small, and the same for the same Swarm.
#include <span>
#include <string>
#include <vector>

#include "planner/output/languages/languages.hpp"

namespace planner::report {

struct LeftOut {
  int variables = 0;  // environment variables whose values are left out
  int options = 0;    // the same for options of log and volume drivers
  int passwords = 0;  // arguments, labels and messages in which a password is masked
};

struct Snapshot {
  JsonText text;  // a JSON array, one object on a line; empty if an answer is no JSON
  LeftOut left_out;
};

/// The ids of the services in `answers` whose ended tasks a report needs: they show the restart attempts that are used,
/// and how a task ended that is never restarted.
std::vector<std::string> services_with_history(std::span<const std::string> answers);

/// `answers`: what `docker … inspect` printed, each an array, or one object. `environment`: keep the values of
/// environment variables, and all passwords.
/// `in_memory`: mask no password, because nobody saves the result.
Snapshot make_snapshot(std::span<const std::string> answers, bool environment, bool in_memory = false);

}  // namespace planner::report
