#pragma once
// The names in the journal of a transaction, which cli/files/transaction.hpp describes. A later release must still
// read them.
#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>

namespace cli {

constexpr std::string_view kJournalList = ".list";
constexpr std::string_view kJournalOthers = ".others";  // It has a line for each folder.

/// In the list, one of these words stands before the path of a file of the user.
constexpr std::string_view kCreatedFile = "create:", kReplacedFile = "replace:";

inline bool is_user_file(std::string_view name) {
  return name.starts_with(kCreatedFile) || name.starts_with(kReplacedFile);
}

/// Returns `path` relative to `folder`; both are real paths. A zero byte stands for a line break in a name.
inline std::string line_for_path(const std::filesystem::path& folder, const std::filesystem::path& path) {
  std::string line = path.lexically_relative(folder);
  std::ranges::replace(line, '\n', '\0');
  return line;
}

/// Reverses line_for_path.
inline std::filesystem::path path_in_line(const std::filesystem::path& folder, std::string line) {
  std::ranges::replace(line, '\0', '\n');
  const std::filesystem::path path = (folder / line).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

}  // namespace cli
