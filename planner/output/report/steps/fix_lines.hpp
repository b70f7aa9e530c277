#pragma once
// Formats an advised change as snippets that the user can paste: YAML for stack files, shell commands, and TOML for the
// spec, the file that describes the nodes. A advice::Edit says what should change, and its file_edits::Draft lists the
// file edits that do so. `input` holds the user's files before the change.
#include <string>
#include <string_view>
#include <vector>

#include "planner/edits/file_edits/draft.hpp"

namespace planner::report {

/// This table of the spec assigns labels to nodes.
inline constexpr std::string_view kLabelsTable = "[cluster.labels]";

/// Holds one snippet and the sentence that introduces it.
struct FixLines {
  std::string lead;           // The sentence reads like "In stack.yml, add or change these keys:".
  std::string file = {};      // The lines belong in this file. The name is empty for commands.
  std::string language = {};  // The language is "toml", "yaml" or "sh".
  std::vector<std::string> lines = {};
};

/// Returns the snippets for `change`, in the order in which to apply them. A key in a snippet replaces the value that
/// the file has. The second overload takes a draft that the caller has already made.
std::vector<FixLines> lines_of(const file_edits::WrittenInput& input, const advice::Edit& change);
std::vector<FixLines> lines_of(const file_edits::WrittenInput& input, const advice::Edit& change,
                               const file_edits::Draft& draft);

/// Describes in words the edits that a snippet cannot show, such as "take the service db out of stack.yml".
std::vector<std::string> clauses_of(const file_edits::WrittenInput& input, const file_edits::Draft& draft);

}  // namespace planner::report
