// Checks a plan in a clone of its repository, which lacks the private files and the permissions.
#pragma once

#include <string>
#include <vector>

#include "planner/commands/replan/saved_record.hpp"

namespace planner::replan {

/// The paths begin at the spec.
struct SourcesNow {
  std::vector<std::string> absent;  // env files, configs and secrets that the plan has read
  std::vector<std::string> changed;
};

/// The paths for `read` begin at the spec.
SourcesNow compare_sources(const SavedRecord& record, const model::FileLookup& read);

/// Returns true if two reports are the same apart from the lines of their findings, which a new comment moves.
bool differ_only_in_lines(std::string_view before, std::string_view after);

/// Returns true if a file of the plan differs only in the checksums of the specs, as after `swarmplan fmt`.
/// The formatting of a JSON file does not count.
bool differ_only_in_specs(const SavedRecord& last, const SavedRecord& next, std::string before, std::string_view after);

/// Returns true if the file of the last plan may have passwords where `now`, its new text, has variables.
bool may_have_had_passwords(const std::optional<SavedRecord>& last, const std::string& path, std::string_view before,
                            std::string_view now);

}  // namespace planner::replan
