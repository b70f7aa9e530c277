#include "planner/input/layout/units.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "planner/base/docker/docker_values.hpp"

namespace planner::layout {
namespace {

struct Unit {
  std::string_view name;
  double factor;
};

constexpr std::array<Unit, 7> kDurations{
    {{"ms", 1e-3}, {"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}, {"w", 7 * 86400.0}, {"y", 365 * 86400.0}}};

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// Removes "12" or "1.5" from the start of the text; nullopt if there is no number.
std::optional<double> take_number(std::string_view& text) {
  std::size_t end = 0;
  while (end < text.size() && (is_digit(text[end]) || text[end] == '.')) ++end;
  double value = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + end, value, std::chars_format::fixed);
  if (end == 0 || error != std::errc() || stop != text.data() + end || !is_digit(text[end - 1])) return std::nullopt;
  text.remove_prefix(end);
  return value;
}

std::string_view take_word(std::string_view& text) {
  std::size_t end = 0;
  while (end < text.size() && is_letter(text[end])) ++end;
  const std::string_view word = text.substr(0, end);
  text.remove_prefix(end);
  return word;
}

}  // namespace

std::optional<double> parse_spec_duration(std::string_view text) {
  if (text.empty()) return std::nullopt;
  double total = 0;
  while (!text.empty()) {
    const std::optional<double> number = take_number(text);
    const std::string_view word = take_word(text);
    const auto unit = std::ranges::find(kDurations, word, &Unit::name);
    if (!number || unit == kDurations.end()) return std::nullopt;
    total += *number * unit->factor;
  }
  return total;
}

std::optional<std::int64_t> parse_spec_size(std::string_view text) {
  std::string_view unit = text;
  if (!take_number(unit) || unit.empty()) return std::nullopt;
  return docker::docker_size(text);
}

}  // namespace planner::layout
