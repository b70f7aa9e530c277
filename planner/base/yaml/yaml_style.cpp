#include "planner/base/yaml/yaml_style.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "planner/base/text/text_lines.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::yaml {
namespace {

constexpr std::size_t kDashWidth = 2;

std::string in_double_quotes(std::string_view text) {
  std::string quoted = yaml_quote(text);
  return quoted.starts_with('"') ? quoted : '"' + quoted + '"';
}

std::string in_single_quotes(std::string_view text) {
  std::string quoted = "'";
  for (const char character : text) quoted.append(character == '\'' ? 2 : 1, character);
  return quoted + "'";
}

bool can_be_copied(std::string_view written, bool in_brackets) {
  if (written.empty()) return false;
  if (!in_brackets || written.front() == '"' || written.front() == '\'') return true;
  return written.find_first_of(",[]{}?") == std::string_view::npos && written.front() != ':';
}

std::string indented_lines(std::string_view written, std::size_t indent, std::string_view line_break) {
  std::string lines;
  for (std::size_t at = 0; at < written.size(); at = text::next_line(written, at)) {
    const std::string_view line = written.substr(at, text::end_of_line(written, at) - at);
    lines.append(line_break).append(line.empty() ? 0 : indent, ' ').append(line);
  }
  return lines;
}

}  // namespace

YamlStyle::YamlStyle(const YamlSource& source) : source_(source), line_break_(text::line_break_of(source.text())) {
  const Slot root = source.root();
  const YamlNode& node = source.nodes().front();
  if (!node.is_mapping()) return;
  if (node.in_brackets) {
    json_ = node.children.empty() || text::has_at(source.text(), source.key_of(root, 0).at, '"');
    return;
  }
  bool has_step = false, has_dash = false;
  measure(root, has_step, has_dash);
  if (!has_dash) dash_step_ = step_;
}

/// The first nested mapping and the first list decide.
void YamlStyle::measure(const Slot& map, bool& has_step, bool& has_dash) {
  for (const Slot& entry : source_.slots_in(map)) {
    if (has_step && has_dash) return;
    const YamlNode& node = source_.nodes()[entry.node];
    if (entry.is_alias || node.in_brackets || node.children.empty()) continue;
    const std::size_t indent = entry.content - text::line_begin(source_.text(), entry.content);
    if (indent < entry.indent) continue;
    if (node.is_sequence() && !std::exchange(has_dash, true)) dash_step_ = indent - entry.indent;
    if (node.is_mapping() && !std::exchange(has_step, true)) step_ = indent - entry.indent;
    if (node.is_mapping()) measure(entry, has_step, has_dash);
  }
}

std::string YamlStyle::new_line(std::size_t indent) const { return std::string(line_break_).append(indent, ' '); }

std::string YamlStyle::scalar(const YamlValue& value, bool in_brackets, std::string_view replaced) const {
  if (const std::string_view written = source_.written_at(value.where); can_be_copied(written, in_brackets))
    return std::string(written);
  if (type_of(value) != ScalarType::text) return value.text;
  if (replaced.starts_with('\'') && yaml_comment(value.text) == value.text) return in_single_quotes(value.text);
  if (json_ || replaced.starts_with('"')) return in_double_quotes(value.text);
  // yaml_quote also quotes words that only other parsers misread, such as none.
  const auto is_letter = [](char each) { return each >= 'a' && each <= 'z'; };
  const bool is_plain_word = !value.is_text && !value.text.empty() && std::ranges::all_of(value.text, is_letter);
  return is_plain_word ? value.text : yaml_quote(value.text);
}

std::string YamlStyle::key(const YamlField& entry, bool in_brackets) const {
  return scalar({.kind = YamlValue::Kind::scalar, .text = entry.key, .is_text = true, .where = entry.where},
                in_brackets, {});
}

std::string YamlStyle::on_one_line(const YamlValue& value, bool in_brackets, std::string_view replaced) const {
  if (value.is_null()) return "null";
  if (value.is_scalar()) return scalar(value, in_brackets, replaced);
  std::vector<std::string> parts;
  for (const YamlValue& item : value.items) parts.push_back(on_one_line(item, true));
  for (const YamlField& entry : value.entries) parts.push_back(entry_in_brackets(entry));
  const std::string inside = fmt::format("{}", fmt::join(parts, ", "));
  return value.is_mapping() ? '{' + inside + '}' : '[' + inside + ']';
}

std::string YamlStyle::entry_in_brackets(const YamlField& entry) const {
  return key(entry, true) + ": " + on_one_line(entry.value, true);
}

std::string YamlStyle::entry_lines(const YamlField& entry, std::size_t indent) const {
  return new_line(indent) + key(entry, false) + ':' + after_colon(entry.value, indent);
}

std::string YamlStyle::item_lines(const YamlValue& item, std::size_t indent) const {
  return new_line(indent) + '-' + after_dash(item, indent);
}

std::string YamlStyle::after_colon(const YamlValue& value, std::size_t indent) const {
  if (value.is_null()) return "";
  if (!has_content(value)) return ' ' + on_one_line(value, false);
  return lines(value, indent + (value.is_mapping() ? step_ : dash_step_));
}

std::string YamlStyle::after_dash(const YamlValue& value, std::size_t indent) const {
  if (!has_content(value)) return ' ' + on_one_line(value, false);
  return ' ' + lines(value, indent + kDashWidth).substr(line_break_.size() + indent + kDashWidth);
}

std::string YamlStyle::lines(const YamlValue& collection, std::size_t indent) const {
  std::string text;
  for (const YamlValue& item : collection.items) text += item_lines(item, indent);
  for (const YamlField& entry : collection.entries) text += entry_lines(entry, indent);
  return text;
}

std::string YamlStyle::indented(std::string_view written, std::size_t indent) const {
  return indented_lines(written, indent, line_break_);
}

std::string item_text(std::string_view written) {
  return indented_lines(written, kDashWidth, "\n").replace(0, 1 + kDashWidth, "- ");
}

}  // namespace planner::yaml
