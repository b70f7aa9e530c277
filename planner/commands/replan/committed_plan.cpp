#include "planner/commands/replan/committed_plan.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/checksums.hpp"

namespace planner::replan {
namespace {

std::string without_line_numbers(std::string_view report) {
  std::string kept;
  for (const char letter : report)
    if (!text::is_digit(letter) || !(kept.ends_with("line ") || kept.ends_with("\"line\": "))) kept += letter;
  return kept;
}

/// Returns the lines that have the form NAME=value, and not that of a constraint.
std::set<std::string_view> assignments_in(std::string_view stack) {
  std::set<std::string_view> lines;
  while (!stack.empty()) {
    const std::string_view line = stack.substr(0, stack.find('\n'));
    stack.remove_prefix(std::min(line.size() + 1, stack.size()));
    if (line.find('=') != std::string_view::npos && line.find("\"node.") == std::string_view::npos) lines.insert(line);
  }
  return lines;
}

}  // namespace

SourcesNow compare_sources(const SavedRecord& record, const model::FileLookup& read) {
  SourcesNow now;
  const auto bytes_of = [](const model::FileReading& file) { return file.saved.value_or(file.text.value_or("")); };
  for (const std::string& path : record.env_files)
    if (read(path).absent) now.absent.push_back(path);
  for (const auto& [path, checksum] : record.checksums)
    if (deployment::checksum_of_source(bytes_of(read(path))) != checksum) now.changed.push_back(path);
  for (const auto& [path, digest] : record.contents) {
    const model::FileReading file = read(path);
    if (file.absent)
      now.absent.push_back(path);
    else if (!digest.empty() && text::hash_of(bytes_of(file)) != digest)
      now.changed.push_back(path);
  }
  return now;
}

bool differ_only_in_lines(std::string_view before, std::string_view after) {
  return without_line_numbers(before) == without_line_numbers(after);
}

bool differ_only_in_specs(const SavedRecord& last, const SavedRecord& next, std::string before,
                          std::string_view after) {
  if (last.specs != next.specs) return false;
  for (const std::string& spec : last.specs)
    if (const std::string& old = last.checksums.at(spec); before.find(old) != std::string::npos)
      before.replace(before.find(old), old.size(), next.checksums.at(spec));
  const auto json_of = [](std::string_view text) { return nlohmann::json::parse(text, nullptr, false); };
  return before == after || (json_of(after).is_object() && json_of(before) == json_of(after));
}

bool may_have_had_passwords(const std::optional<SavedRecord>& last, const std::string& path, std::string_view before,
                            std::string_view now) {
  if (!path.ends_with(".yml")) return false;
  if (!last)
    return now.find("${") != std::string_view::npos ||
           !std::ranges::includes(assignments_in(now), assignments_in(before));
  return path == "edge.yml" ? !last->private_files.empty() : last->private_files.contains(path);
}

}  // namespace planner::replan
