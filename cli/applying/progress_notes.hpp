// Keeps the progress of a maintenance in its file.
#pragma once

#include <string>

#include "planner/operations/apply/progress_file.hpp"

namespace cli {
inline namespace applying {

class ProgressNotes {
 public:
  /// Reads the file, if there is one.
  explicit ProgressNotes(std::string path);

  const planner::apply::MaintenanceProgress& all() const { return progress_; }
  planner::apply::NodeProgress of(const std::string& node) const;
  bool has_file() const { return has_file_; }

  /// Appends a line. Throws Error with exit code 3 if that fails.
  void note(const std::string& key, const std::string& value);
  void remove_file() const;

 private:
  std::string path_;
  planner::apply::MaintenanceProgress progress_;
  bool has_file_ = false, lacks_newline_ = false;
};

}  // namespace applying
}  // namespace cli
