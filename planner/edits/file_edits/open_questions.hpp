#pragma once
// Finds what swarmplan does not know about an automatic fix, so that `report --fix` asks or leaves the service alone
// instead of guessing. `input` holds the user's files before the edit.
#include "planner/edits/file_edits/auto_fixes.hpp"

namespace planner::file_edits {

/// Sets the obstacle or the question of a fix that rests on a guess, and adds what the user has to check if it is made.
void add_open_questions(const WrittenInput& input, AutoFix& auto_fix);

}  // namespace planner::file_edits
