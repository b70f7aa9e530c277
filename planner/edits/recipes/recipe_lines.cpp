#include "planner/edits/recipes/recipe_lines.hpp"

#include <algorithm>
#include <cassert>

#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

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

/// Returns npos for an empty line, which thus counts as indented more than any other.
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

/// A date without quotes stays so, because Docker's clients read it as another text than the same date in quotes.
std::string printed_entry(const std::string& key, const yaml::YamlValue& value) {
  const bool is_date = value.is_scalar() && yaml::type_of(value) == yaml::ScalarType::timestamp &&
                       value.text.find_first_not_of("0123456789-+:.TtZ ") == std::string::npos;
  if (is_date) return yaml::yaml_quote(key) + ": " + value.text + "\n";
  yaml::YamlValue entry = yaml::new_mapping();
  yaml::add(entry, key, value);
  return yaml::print_yaml(entry);
}

}  // namespace

std::string replaced(std::string text, std::string_view old, std::string_view fresh) {
  for (std::size_t at = text.find(old); at != std::string::npos; at = text.find(old, at + fresh.size()))
    text.replace(at, old.size(), fresh);
  return text;
}

RecipeLines::RecipeLines(std::string_view text)
    : lines_(split_lines(text)), original_(yaml::read_yaml(text, "").root.value_or(yaml::YamlValue())) {}

std::string RecipeLines::text() const {
  std::string all;
  for (const std::string& line : lines_) all += line + "\n";
  while (all.ends_with("\n\n")) all.pop_back();
  return all;
}

std::size_t RecipeLines::line_of(const Block& block, std::string_view key) const {
  const std::string head = std::string(block.indent, ' ') + yaml::yaml_quote(key) + ":";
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

RecipeLines::Block RecipeLines::block_of(const Path& path) const {
  Block block{0, lines_.size(), 0};
  for (const std::string& key : path) {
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

RecipeLines::Block RecipeLines::opened_block(const Path& path) {
  if (path.empty()) return block_of(path);
  const Block outer = opened_block({path.begin(), path.end() - 1});
  if (line_of(outer, path.back()) == outer.end)
    put(outer.end, outer.end, outer.indent, (outer.indent == 0 ? "\n" : "") + yaml::yaml_quote(path.back()) + ":");
  return block_of(path);
}

const yaml::YamlValue& RecipeLines::original_value(const Path& path) const {
  const yaml::YamlValue* value = &original_;
  for (const std::string& key : path) {
    value = value->get(key);
    assert(value != nullptr);
  }
  return *value;
}

void RecipeLines::set(const Path& mapping, const std::string& key, const yaml::YamlValue& value) {
  set_lines(mapping, key, printed_entry(key, value));
}

void RecipeLines::set_lines(const Path& mapping, std::string_view key, std::string_view entry) {
  const Block block = opened_block(mapping);
  const std::size_t line = line_of(block, key);
  put(line, line == block.end ? line : end_of_entry(line), block.indent, entry);
}

void RecipeLines::remove(const Path& mapping, std::string_view key) {
  const Block block = block_of(mapping);
  if (const std::size_t line = line_of(block, key); line < block.end) put(line, end_of_entry(line), 0, "");
}

void RecipeLines::rename(const Path& mapping, std::string_view key, const std::string& to) {
  const Block block = block_of(mapping);
  const std::size_t line = line_of(block, key);
  assert(line < block.end);
  lines_[line].replace(block.indent, key.size(), yaml::yaml_quote(to));
}

void RecipeLines::append(const Path& mapping, const std::string& key, const yaml::YamlValue& item) {
  Path list = mapping;
  list.push_back(key);
  const Block block = opened_block(list);
  put(block.end, block.end, block.indent, printed_items({item}));
}

void RecipeLines::set_first_group(const Path& list, const std::vector<std::string>& items) {
  const Block block = block_of(list);
  assert(is_comment(lines_[block.begin]));
  std::size_t end = block.begin + 1;
  while (end < block.end && !is_comment(lines_[end])) ++end;
  put(block.begin + 1, end, block.indent, printed_texts(items));
}

void RecipeLines::replace_items(const Path& list, std::string_view part, const std::vector<std::string>& items) {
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
