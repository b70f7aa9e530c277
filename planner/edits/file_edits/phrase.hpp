#pragma once
// Merges messages that differ only in one name, so that the summary of `report --fix` says "removed db and redis" and
// not "removed db" and "removed redis".
#include <string>
#include <vector>

namespace planner::file_edits {

/// A phrase is the message `before + name + after`.
struct Phrase {
  std::string before, name;
  std::string after = {};
  std::string after_several = {};   // If not empty, this plural form replaces `after` for several names.
  std::string before_several = {};  // If not empty, this plural form replaces `before` for several names.
};

/// Returns one message for each group of phrases with the same `before` and `after`, in order of first appearance.
std::vector<std::string> joined_phrases(const std::vector<Phrase>& phrases);

}  // namespace planner::file_edits
