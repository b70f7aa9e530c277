#include "planner/base/text/last_day.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <span>
#include <vector>

#include "planner/base/text/ascii.hpp"

namespace planner::text {
namespace {

int number_in_date(std::string_view digits) {
  int number = 0;
  for (const char c : digits) number = 10 * number + (c - '0');
  return number;
}

/// 2027-02-30 is none.
bool is_date(std::string_view word) {
  constexpr std::string_view form = "0000-00-00";
  const bool formed = word.size() == form.size() &&
                      std::equal(word.begin(), word.end(), form.begin(),
                                 [](char c, char wanted) { return wanted == '0' ? is_digit(c) : c == wanted; });
  return formed &&
         std::chrono::year_month_day(std::chrono::year(number_in_date(word.substr(0, 4))),
                                     std::chrono::month(static_cast<unsigned>(number_in_date(word.substr(5, 2)))),
                                     std::chrono::day(static_cast<unsigned>(number_in_date(word.substr(8)))))
             .ok();
}

/// Without the punctuation around each: "(until" is "until".
std::vector<std::string_view> bare_words(std::string_view reason) {
  std::vector<std::string_view> words;
  while (!reason.empty()) {
    std::string_view word = reason.substr(0, reason.find_first_of(" \t,;()"));
    reason.remove_prefix(std::min(word.size() + 1, reason.size()));
    while (!word.empty() && !is_ascii_alnum(word.front())) word.remove_prefix(1);
    while (!word.empty() && !is_ascii_alnum(word.back())) word.remove_suffix(1);
    if (!word.empty()) words.push_back(word);
  }
  return words;
}

bool has_year(std::string_view word) {
  for (std::size_t at = word.find("20"); at != std::string_view::npos; at = word.find("20", at + 1))
    if (at + 4 <= word.size() && is_digit(word[at + 2]) && is_digit(word[at + 3])) return true;
  return false;
}

bool is_month(std::string_view word) {
  constexpr std::array<std::string_view, 12> kMonths{"january",   "february", "march",    "april",
                                                     "may",       "june",     "july",     "august",
                                                     "september", "october",  "november", "december"};
  return word.size() >= 3 && std::ranges::any_of(kMonths, [&](std::string_view month) {
           return same_word(month.substr(0, word.size()), word);
         });
}

/// The words at the start of `rest` that are meant as a date: "31.1.2027", "31 March 2027". Not "3 more machines".
std::string_view meant_as_date(std::span<const std::string_view> rest) {
  const std::string_view first = rest.front();
  for (std::size_t year = 1; year < std::min<std::size_t>(rest.size(), 3); ++year)
    if (has_year(rest[year]) && std::ranges::any_of(rest.first(year), is_month))
      return {first.begin(), rest[year].end()};
  const bool in_digits = is_digit(first.front()) && (rest.size() == 1 || (has_year(first) && first.size() > 4));
  return in_digits ? first : std::string_view();
}

}  // namespace

std::string_view last_day_of(const Allowance& allowance) {
  const std::vector<std::string_view> words = bare_words(allowance.reason);
  for (std::size_t i = words.size(); i-- > 1;)
    if (same_word(words[i - 1], "until") && is_date(words[i])) return words[i];
  return {};
}

std::string_view wrong_day_of(const Allowance& allowance) {
  if (!last_day_of(allowance).empty()) return {};
  const std::vector<std::string_view> words = bare_words(allowance.reason);
  for (std::size_t i = 1; i < words.size(); ++i)
    if (same_word(words[i - 1], "until"))
      if (const std::string_view day = meant_as_date(std::span(words).subspan(i)); !day.empty()) return day;
  return {};
}

bool is_over(const Allowance& allowance, std::string_view today) {
  const std::string_view day = last_day_of(allowance);
  return !day.empty() && !today.empty() && day < today;
}

bool is_in_force(const Allowance& allowance, std::string_view today) {
  return !allowance.reason.empty() && !is_over(allowance, today);
}

}  // namespace planner::text
