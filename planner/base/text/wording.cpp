#include "planner/base/text/wording.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

namespace planner::text {

std::string plural(std::string_view noun) { return std::string(noun) + (noun.ends_with("ch") ? "es" : "s"); }

std::string counted(int count, std::string_view noun) {
  return fmt::format("{} {}", count, count == 1 ? std::string(noun) : plural(noun));
}

std::string number_word(int number) {
  constexpr std::array<std::string_view, 11> words = {"zero", "one",   "two",   "three", "four", "five",
                                                      "six",  "seven", "eight", "nine",  "ten"};
  if (number < 0 || number >= static_cast<int>(words.size())) return std::to_string(number);
  return std::string(words[static_cast<std::size_t>(number)]);
}

std::string upper(std::string_view text) {
  std::string result(text);
  std::transform(result.begin(), result.end(), result.begin(),
                 [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; });
  return result;
}

std::string join(const std::vector<std::string>& parts, std::string_view last) {
  std::string result;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) result += i + 1 == parts.size() ? last : std::string_view(", ");
    result += parts[i];
  }
  return result;
}

std::string folded(const std::vector<std::string>& parts, std::size_t keep) {
  if (parts.size() <= keep) return join(parts, ", ");
  const std::vector<std::string> first(parts.begin(), parts.begin() + static_cast<std::ptrdiff_t>(keep));
  return fmt::format("{} and {} more", join(first, ", "), parts.size() - keep);
}

std::string range(int least, int most) {
  if (least == most) return std::to_string(least);
  return fmt::format("{} {} {}", least, most == least + 1 ? "or" : "to", most);
}

std::string domain_name(std::string_view id) {
  const auto is_letter = [](char each) { return each >= 'a' && each <= 'z'; };
  const bool like_word = !id.empty() && id.size() <= 2 && std::ranges::all_of(id, is_letter);
  return like_word ? fmt::format("\"{}\"", id) : std::string(id);
}

std::vector<std::string> domain_names(std::vector<std::string> ids) {
  for (std::string& id : ids) id = domain_name(id);
  return ids;
}

std::string enumerate(const std::vector<std::string>& names) {
  constexpr std::size_t most = 8;
  const std::size_t shown = names.size() > most ? most - 1 : names.size();
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    const bool last = i + 1 == names.size();
    text += (i == 0 ? "" : last ? " and " : ", ") + names[i];
  }
  if (shown < names.size()) text += fmt::format(" and {} more", names.size() - shown);
  return text;
}

std::string milliseconds(double ms) {
  return ms < 1000 ? fmt::format("{:.3g} ms", ms) : fmt::format("{:.3g} s", ms / 1000);
}

std::string minutes(double minutes) {
  if (minutes < 1) return fmt::format("{:.2g} s", minutes * 60);
  if (minutes < 100) return fmt::format("{:.2g} min", minutes);
  if (minutes < 48 * 60) return fmt::format("{:.1f} h", minutes / 60);
  return fmt::format("{:.0f} days", minutes / (24 * 60));
}

std::string downtime(double minutes) {
  constexpr double kMinutesPerDay = 24 * 60;
  if (minutes * 60 < 1) return "less than 1 s";
  if (minutes < 1) return fmt::format("{:.0f} s", minutes * 60);
  if (minutes < 10) return fmt::format("{:.2g} min", minutes);
  if (minutes < 2 * kMinutesPerDay) return fmt::format("{:.0f} min", minutes);
  return fmt::format("{:.3g} days", minutes / kMinutesPerDay);
}

std::string percentage(double percent) {
  constexpr int kMostDecimals = 7;
  if (percent <= 0 || percent >= 100) return fmt::format("{:.0f} %", percent);
  const int decimals = std::clamp(1 - static_cast<int>(std::floor(std::log10(100 - percent))), 1, kMostDecimals);
  const double scale = std::pow(10, decimals);
  return fmt::format("{:.{}f} %", std::floor(percent * scale) / scale, decimals);
}

std::string shortened(std::string_view name) {
  constexpr std::size_t kLongestName = 100;
  if (name.size() <= kLongestName) return std::string(name);
  std::size_t cut = kLongestName;
  while (cut > 0 && (static_cast<unsigned char>(name[cut]) & 0xC0U) == 0x80U) --cut;  // never splits a character
  return std::string(name.substr(0, cut)) + "…";
}

}  // namespace planner::text
