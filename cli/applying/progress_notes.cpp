#include "cli/applying/progress_notes.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>

#include "cli/console/error.hpp"

namespace cli {
inline namespace applying {

ProgressNotes::ProgressNotes(std::string path) : path_(std::move(path)) {
  std::error_code ignored;
  if (!std::filesystem::exists(path_, ignored)) return;
  std::ifstream file(path_);
  if (!file || !std::filesystem::is_regular_file(path_, ignored))
    throw Error(ExitCode::bad_input, "cannot read " + path_);
  std::ostringstream content;
  content << file.rdbuf();
  const std::string text = content.str();
  progress_ = planner::apply::read_progress_file(text);
  has_file_ = !text.empty();
  lacks_newline_ = has_file_ && !text.ends_with('\n');
}

planner::apply::NodeProgress ProgressNotes::of(const std::string& node) const {
  const auto found = progress_.nodes.find(node);
  return found == progress_.nodes.end() ? planner::apply::NodeProgress() : found->second;
}

void ProgressNotes::note(const std::string& key, const std::string& value) {
  std::ofstream file(path_, std::ios::app);
  file << (std::exchange(lacks_newline_, false) ? "\n" : "") + key + " " + value + "\n";
  if (!file.flush()) throw Error(ExitCode::machine, "cannot write " + path_);
  progress_.remember(key, value);
}

void ProgressNotes::remove_file() const {
  std::error_code ignored;
  std::filesystem::remove(path_, ignored);
}

}  // namespace applying
}  // namespace cli
