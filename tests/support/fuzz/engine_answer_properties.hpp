// The property of a deploy that must hold whatever an engine answers.
#pragma once

#include <string>
#include <string_view>

namespace planner::test {

/// Takes the text for each list of the engine, and deploys its services with another user. Returns the violated
/// property, or nothing.
std::string broken_by_engine_answer(std::string_view text);

}  // namespace planner::test
