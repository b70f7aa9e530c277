#include "planner/commands/pipeline/copied_values.hpp"

#include <algorithm>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"

namespace planner::pipeline {
namespace {

/// Leaves out the characters in which TOML and YAML differ, as `without_quoting` of deploy_sources.sh does.
std::string without_quoting(std::string text) {
  std::erase_if(text, [](char letter) { return std::string_view("\"'\\$ \t\r").find(letter) != std::string::npos; });
  return text;
}

}  // namespace

void CopiedValues::add_spec(std::string_view text) {
  std::vector<std::string>& lines = lines_.emplace_back(1);
  for (const char letter : without_quoting(std::string(text))) {
    if (letter == '\n')
      lines.emplace_back();
    else
      lines.back() += letter;
  }
}

std::vector<std::string> CopiedValues::names_in(const model::Service& written) const {
  std::vector<std::string> names;
  if (has("image", written.image)) names.emplace_back("image");
  for (const auto& [name, value] : written.env)
    if (name != "image" && docker::is_variable_name(*name) && has(*name, value)) names.push_back(*name);
  return names;
}

bool CopiedValues::has(const std::string& key, const model::Text& value) const {
  const auto file = static_cast<std::size_t>(-value.where.file), line = static_cast<std::size_t>(value.where.line - 1);
  if (file >= lines_.size() || line >= lines_[file].size()) return false;
  const std::string text = docker::written_text(value), setting = without_quoting(key + "=" + text);
  const auto is_printable = [](char letter) { return letter >= ' ' && letter <= '~'; };  // YAML may escape others.
  const std::string in_spec = lines_[file][line] + ",";
  const auto is_ended_by = [&](char end) { return in_spec.find(setting + end) != std::string::npos; };
  return std::ranges::all_of(text, is_printable) && std::ranges::any_of(std::string_view(",}]#"), is_ended_by);
}

}  // namespace planner::pipeline
