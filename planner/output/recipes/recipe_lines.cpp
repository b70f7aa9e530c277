#include "planner/output/recipes/recipe_lines.hpp"

#include <algorithm>
#include <cassert>

#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::recipes {
namespace {

constexpr std::size_t kStep = 2;

std::vector<std::string> split_lines(std::string_view text) {
  std::vector<std::string> lines;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find('\n', begin), text.size());
    lines.emplace_back(text.substr(begin, end - begin));
  }
  return lines;
}

/// Of an empty line: more than of any other.
std::size_t indent_of(std::string_view line) { return line.find_first_not_of(' '); }

bool is_comment(std::string_view line) { return !line.empty() && line.substr(indent_of(line)).starts_with('#'); }

std::string printed_items(std::vector<yaml::YamlValue> items) {
  yaml::YamlValue list = yaml::new_sequence();
  list.items = std::move(items);
  return list.items.empty() ? "" : yaml::print_yaml(list);
}

std::string printed_texts(const std::vector<std::string>& texts) {
  std::vector<yaml::YamlValue> values;
  values.reserve(texts.size());
  for (const std::string& text : texts) values.push_back(yaml::new_text(text));
  return printed_items(std::move(values));
}

}  // namespace

std::string replaced(std::string text, std::string_view old, std::string_view fresh) {
  for (std::size_t at = text.find(old); at != std::string::npos; at = text.find(old, at + fresh.size()))
    text.replace(at, old.size(), fresh);
  return text;
}

RecipeLines::RecipeLines(std::string_view text) : lines_(split_lines(text)) {}

std::string RecipeLines::text() const {
  std::string all;
  for (const std::string& line : lines_) all += line + "\n";
  while (all.ends_with("\n\n")) all.pop_back();
  return all;
}

std::size_t RecipeLines::line_of(const Block& block, std::string_view key) const {
  const std::string head = std::string(block.indent, ' ') + std::string(key) + ":";
  std::size_t line = block.begin;
  while (line < block.end && !lines_[line].starts_with(head)) ++line;
  return line;
}

std::size_t RecipeLines::end_of_entry(std::size_t line) const {
  std::size_t end = line + 1;
  while (end < lines_.size() && indent_of(lines_[end]) > indent_of(lines_[line])) ++end;
  while (lines_[end - 1].empty()) --end;
  return end;
}

RecipeLines::Block RecipeLines::block_of(Path path) const {
  Block block{0, lines_.size(), 0};
  for (const std::string_view key : path) {
    const std::size_t line = line_of(block, key);
    assert(line < block.end);
    block = {line + 1, end_of_entry(line), block.indent + kStep};
  }
  return block;
}

void RecipeLines::put(std::size_t from, std::size_t to, std::size_t indent, std::string_view text) {
  std::vector<std::string> fresh = split_lines(text);
  for (std::string& line : fresh)
    if (!line.empty()) line.insert(0, indent, ' ');
  const auto position = [&](std::size_t line) { return lines_.begin() + static_cast<std::ptrdiff_t>(line); };
  lines_.erase(position(from), position(to));
  lines_.insert(position(from), fresh.begin(), fresh.end());
}

bool RecipeLines::has(Path mapping, std::string_view key) const {
  const Block block = block_of(mapping);
  return line_of(block, key) < block.end;
}

void RecipeLines::set(Path mapping, const std::string& key, const yaml::YamlValue& value) {
  const Block block = block_of(mapping);
  const std::size_t line = line_of(block, key);
  yaml::YamlValue entry = yaml::new_mapping();
  yaml::add(entry, key, value);
  const bool new_section = line == block.end && block.indent == 0;
  put(line, line == block.end ? line : end_of_entry(line), block.indent,
      (new_section ? "\n" : "") + yaml::print_yaml(entry));
}

void RecipeLines::remove(Path mapping, std::string_view key) {
  const Block block = block_of(mapping);
  if (const std::size_t line = line_of(block, key); line < block.end) put(line, end_of_entry(line), 0, "");
}

void RecipeLines::rename(Path mapping, std::string_view key, const std::string& to) {
  const Block block = block_of(mapping);
  const std::size_t line = line_of(block, key);
  assert(line < block.end);
  lines_[line].replace(block.indent, key.size(), yaml::yaml_quote(to));
}

void RecipeLines::append(Path list, const yaml::YamlValue& item) {
  const Block block = block_of(list);
  put(block.end, block.end, block.indent, printed_items({item}));
}

void RecipeLines::set_first_group(Path list, const std::vector<std::string>& items) {
  const Block block = block_of(list);
  assert(is_comment(lines_[block.begin]));
  std::size_t end = block.begin + 1;
  while (end < block.end && !is_comment(lines_[end])) ++end;
  put(block.begin + 1, end, block.indent, printed_texts(items));
}

void RecipeLines::replace_items(Path list, std::string_view part, const std::vector<std::string>& items) {
  const Block block = block_of(list);
  const auto has_part = [&](std::size_t line) { return lines_[line].find(part) != std::string::npos; };
  std::size_t first = block.begin;
  while (first < block.end && !has_part(first)) ++first;
  assert(first < block.end);
  std::size_t end = first;
  while (end < block.end && has_part(end)) ++end;
  put(first, end, block.indent, printed_texts(items));
}

void RecipeLines::replace(std::string_view old, std::string_view fresh) {
  for (std::string& line : lines_) line = replaced(std::move(line), old, fresh);
}

void RecipeLines::remove_lines(const std::function<bool(std::string_view line)>& unwanted) {
  std::erase_if(lines_, unwanted);
}

}  // namespace planner::recipes
