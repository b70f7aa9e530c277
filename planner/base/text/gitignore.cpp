#include "planner/base/text/gitignore.hpp"

#include <fnmatch.h>

#include <algorithm>

#include "planner/base/text/byte_order_mark.hpp"

namespace planner::text {
namespace {

std::vector<std::string> parts_of(std::string_view path) {
  std::vector<std::string> parts;
  while (!path.empty()) {
    const std::size_t end = std::min(path.find('/'), path.size());
    if (end > 0) parts.emplace_back(path.substr(0, end));
    path.remove_prefix(std::min(end + 1, path.size()));
  }
  return parts;
}

/// Without the line end and the blanks at the end, unless the last one has a backslash.
std::string_view trimmed(std::string_view line) {
  if (line.ends_with('\r')) line.remove_suffix(1);
  while (line.ends_with(' ') && !line.ends_with("\\ ")) line.remove_suffix(1);
  return line;
}

/// After each part of the pattern, `reached[n]` is true if the parts so far match the first n parts of the path.
bool matches(const std::vector<std::string>& pattern, const std::vector<std::string>& path) {
  std::vector<bool> reached(path.size() + 1);
  reached[0] = true;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    std::vector<bool> next(path.size() + 1);
    const bool any_folders = pattern[i] == "**", last = i + 1 == pattern.size();
    for (std::size_t n = 0; n <= path.size(); ++n) {
      if (any_folders && !last) next[n] = reached[n] || (n > 0 && next[n - 1]);
      if (any_folders && last) next[n] = n > 0 && (reached[n - 1] || next[n - 1]);
      if (!any_folders && n > 0) next[n] = reached[n - 1] && fnmatch(pattern[i].c_str(), path[n - 1].c_str(), 0) == 0;
    }
    reached = std::move(next);
  }
  return reached.back();
}

}  // namespace

std::vector<IgnorePattern> read_gitignore(std::string_view text) {
  std::vector<IgnorePattern> patterns;
  text = without_byte_order_mark(text);
  for (int number = 1; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = trimmed(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.empty() || line.starts_with('#')) continue;
    IgnorePattern pattern;
    pattern.line = number;
    if (line.starts_with('!')) {
      pattern.keeps = true;
      line.remove_prefix(1);
    }
    if (line.ends_with('/')) {
      pattern.folders_only = true;
      line.remove_suffix(1);
    }
    const bool anywhere = line.find('/') == std::string_view::npos;
    pattern.parts = parts_of(line);
    if (pattern.parts.empty()) continue;
    if (anywhere) pattern.parts.insert(pattern.parts.begin(), "**");
    patterns.push_back(std::move(pattern));
  }
  return patterns;
}

const IgnorePattern* match_gitignore(std::span<const IgnorePattern> patterns, std::string_view path, bool is_folder) {
  const std::vector<std::string> parts = parts_of(path);
  for (std::size_t i = patterns.size(); i-- > 0;)
    if ((is_folder || !patterns[i].folders_only) && matches(patterns[i].parts, parts)) return &patterns[i];
  return nullptr;
}

}  // namespace planner::text
