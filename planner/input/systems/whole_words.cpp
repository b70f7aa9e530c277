#include "planner/input/systems/whole_words.hpp"

#include <algorithm>
#include <cstdint>

#include "planner/base/text/ascii.hpp"

namespace planner::systems {
namespace {

bool are_in_one_word(char left, char right) {
  return text::is_ascii_alnum(left) && text::is_ascii_alnum(right) && text::is_digit(left) == text::is_digit(right);
}

std::size_t find_word(std::string_view text, std::string_view word) {
  if (word.empty()) return std::string_view::npos;
  for (std::size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    const bool begins = at == 0 || !are_in_one_word(text[at - 1], word.front());
    const bool ends = end == text.size() || !are_in_one_word(word.back(), text[end]);
    if (begins && ends) return at;
  }
  return std::string_view::npos;
}

/// Several letters share a bit, so a set of these bits can only rule a word out.
std::uint64_t bit_of(char letter) { return std::uint64_t{1} << (static_cast<unsigned char>(letter) % 64U); }

}  // namespace

bool has_word(std::string_view text, Words words) {
  return std::ranges::any_of(words,
                             [&](std::string_view word) { return find_word(text, word) != std::string_view::npos; });
}

bool has_listed_word(std::string_view text, std::string_view list) {
  std::uint64_t of_text = 0;
  for (const char letter : text) of_text |= bit_of(letter);
  for (auto begin = list.begin(); begin != list.end();) {
    std::uint64_t of_word = 0;
    auto end = begin;
    for (; end != list.end() && *end != ' '; ++end) of_word |= bit_of(*end);
    if ((of_word & ~of_text) == 0 && find_word(text, {begin, end}) != std::string_view::npos) return true;
    begin = end == list.end() ? end : end + 1;
  }
  return false;
}

std::string_view after(std::string_view text, std::string_view word) {
  const std::size_t at = find_word(text, word);
  return at == std::string_view::npos ? std::string_view() : text.substr(at + word.size());
}

}  // namespace planner::systems
