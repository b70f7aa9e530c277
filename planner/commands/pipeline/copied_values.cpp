#include "planner/commands/pipeline/copied_values.hpp"

#include <algorithm>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/checksums.hpp"

namespace planner::pipeline {
namespace {

constexpr std::string_view kEnds = ",}]\n";  // of a value

/// Leaves out the characters in which TOML and YAML differ, as `without_quoting` of deploy_sources.sh does.
std::string without_quoting(std::string text) {
  std::erase_if(text, [](char letter) { return std::string_view("\"'\\$ \t\r").find(letter) != std::string::npos; });
  return text;
}

std::string first_piece(std::string_view setting) {
  constexpr std::size_t kLongest = 200;
  setting = setting.substr(0, kLongest);
  return std::string(setting.substr(0, setting.find_first_of(kEnds)));
}

}  // namespace

void CopiedValues::add_spec(std::string_view text) {
  std::size_t word = text_.size();
  text_ += without_quoting(text::without_comments(text));
  for (std::size_t at = word; at < text_.size(); ++at) {
    if (text_[at] == '=') starts_.emplace(first_piece(std::string_view(text_).substr(word)), word);
    if (!text::is_ascii_alnum(text_[at]) && text_[at] != '_') word = at + 1;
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
  const std::string text = docker::written_text(value), setting = without_quoting(key + "=" + text);
  const auto is_printable = [](char letter) { return letter >= ' ' && letter <= '~'; };  // YAML may escape others.
  const auto is_setting = [&](const auto& start) {
    return text_.compare(start.second, setting.size(), setting) == 0 &&
           kEnds.find(text_[start.second + setting.size()]) != std::string_view::npos;
  };
  const auto [first, last] = starts_.equal_range(first_piece(setting));
  return std::ranges::all_of(text, is_printable) && std::any_of(first, last, is_setting);
}

}  // namespace planner::pipeline
