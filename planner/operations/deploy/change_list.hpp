// Prints what a deploy changes and why it stops. Apart from images and replica counts, it shows no value of a setting.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {

/// Returns each stack with a line for each service and object that changes.
std::string list_of_changes(const Changes& changes);

/// Returns the question before a deploy that restarts or removes a service, or else an empty text.
std::string question_before(const Changes& changes);

/// Returns each problem with its fix and its --allow.
std::string list_of_problems(std::span<const Problem> problems);

/// `result` is "checked", "deployed", "refused" or "failed". schemas/deploy.schema.json describes the text.
std::string json_of_deploy(std::string_view result, const Changes& changes, std::span<const Problem> problems);

}  // namespace planner::deploy
