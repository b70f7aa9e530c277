#pragma once
// Why `lint --fix` leaves the findings of a rule to people. Each ends "Nothing, because …".
#include <string_view>

namespace planner::rules::by_hand {

constexpr std::string_view kMachines = "Nothing, because it does not know which machines you can add or move.";
constexpr std::string_view kDecision = "Nothing, because the decision is yours: there are several cures.";
constexpr std::string_view kMeaning = "Nothing, because the file does not say what was meant.";
constexpr std::string_view kRunning =
    "Nothing, because it changes files, and this finding is about the Swarm that runs.";
constexpr std::string_view kElsewhere = "Nothing, because what has to change is not in the file of the finding.";
constexpr std::string_view kUnknown = "Nothing, because the file does not hold the missing value.";

}  // namespace planner::rules::by_hand
