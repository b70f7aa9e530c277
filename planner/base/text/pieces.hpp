#pragma once
// Splits a text without copying it. A service may have a script of many pages, and find_first_of would search the
// separators anew for each letter.
#include <array>
#include <climits>
#include <cstddef>
#include <string_view>

namespace planner::text {

class Separators {
 public:
  constexpr explicit Separators(std::string_view letters) {
    for (const char letter : letters) has_[static_cast<unsigned char>(letter)] = true;
  }

  constexpr bool has(char letter) const { return has_[static_cast<unsigned char>(letter)]; }

  /// Returns the position of the first separator from `from` on, or else the size of the text.
  constexpr std::size_t next_in(std::string_view text, std::size_t from = 0) const {
    while (from < text.size() && !has(text[from])) ++from;
    return from;
  }

  /// Calls `visit` with each piece between the separators that is not empty.
  template <class Visit>
  constexpr void for_each_piece(std::string_view text, const Visit& visit) const {
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
      end = next_in(text, begin);
      if (end > begin) visit(text.substr(begin, end - begin));
    }
  }

 private:
  std::array<bool, UCHAR_MAX + 1> has_{};
};

}  // namespace planner::text
