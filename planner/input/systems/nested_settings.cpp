#include "planner/input/systems/nested_settings.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/pieces.hpp"

namespace planner::systems {
namespace {

constexpr std::size_t kLongestValue = 100;

bool begins_name(char c) { return c >= 'a' && c <= 'z'; }
bool ends_name(char c) { return !begins_name(c) && !text::is_digit(c) && c != '_' && c != '-' && c != '.'; }
bool is_space_or_quote(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\\' || c == '"' || c == '\''; }
bool is_bracket(char c) { return c == '{' || c == '}' || c == '[' || c == ']'; }
bool begins_value(char c) { return !is_space_or_quote(c) && c != ':' && c != '='; }
bool ends_value(char c) { return is_space_or_quote(c) || is_bracket(c) || c == ',' || c == ';'; }

/// Returns the position of the first character from `from` on that matches, or else the length of the line.
std::size_t first_that(const auto& matches, std::string_view line, std::size_t from) {
  while (from < line.size() && !matches(line[from])) ++from;
  return from;
}

std::string_view without_comment(std::string_view line) {
  return line.starts_with('#') ? std::string_view() : line.substr(0, line.find(" #"));
}

/// Returns true for a boolean or a small number, and false for a port.
bool is_switch_or_count(std::string_view value) {
  const std::string_view whole = value.substr(0, value.find('.'));
  const bool small = !whole.empty() && whole.size() <= 2 && std::ranges::all_of(whole, text::is_digit);
  return (small && std::ranges::count(value, '.') <= 1) || value == "true" || value == "false" || value == "yes" ||
         value == "no";
}

/// Addresses look like settings: "replica:6379", "learner=http://db:2380".
bool is_assignment(std::string_view name, std::string_view between, std::string_view value) {
  const bool is_plain = between == ":" ? value.empty() || is_switch_or_count(value)
                                       : !std::ranges::all_of(between, is_space_or_quote) ||
                                             (contains_any(name, {"-", "_"}) && is_switch_or_count(value));
  return is_plain && !value.starts_with("//") && !contains_any(value, {"://"});
}

void add_settings_of_line(std::string_view line, std::vector<Setting>& settings) {
  for (std::size_t begin = first_that(begins_name, line, 0), end = 0; begin < line.size();
       begin = first_that(begins_name, line, end)) {
    end = first_that(ends_name, line, begin);
    const std::size_t value_begin = first_that(begins_value, line, end);
    const std::string_view name = line.substr(begin, end - begin), before = line.substr(0, begin);
    const std::string_view rest = line.substr(value_begin, kLongestValue);
    const std::string_view value = rest.substr(0, first_that(ends_value, rest, 0));
    const bool of_shell = before.ends_with('$') || before.ends_with("${");
    if (!of_shell && is_assignment(name, line.substr(end, value_begin - end), value))
      settings.push_back({std::string(name), key_of(name), std::string(value)});
  }
}

}  // namespace

std::vector<Setting> settings_within(std::string_view text) {
  std::vector<Setting> settings;
  static constexpr text::Separators kLineBreak("\n");
  kLineBreak.for_each_piece(text,
                            [&](std::string_view line) { add_settings_of_line(without_comment(line), settings); });
  return settings;
}

ProgramSettings with_nested_settings(ProgramSettings settings) {
  for (Setting& setting : settings_within(settings.text)) settings.settings.push_back(std::move(setting));
  return settings;
}

}  // namespace planner::systems
