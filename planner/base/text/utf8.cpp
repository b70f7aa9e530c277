#include "planner/base/text/utf8.hpp"

#include <utf8proc.h>

#include <array>
#include <cassert>

namespace planner::text {

Utf8Character character_at(std::string_view text, std::size_t at) {
  if (at >= text.size()) return {};
  utf8proc_int32_t code = 0;
  const utf8proc_ssize_t bytes = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data() + at),
                                                  static_cast<utf8proc_ssize_t>(text.size() - at), &code);
  if (bytes < 0) return {kReplacementCharacter, 1, false};
  return {static_cast<char32_t>(code), static_cast<std::size_t>(bytes)};
}

std::string utf8_of(char32_t code) {
  std::array<utf8proc_uint8_t, 4> bytes{};
  const utf8proc_ssize_t size = utf8proc_encode_char(static_cast<utf8proc_int32_t>(code), bytes.data());
  return {bytes.begin(), bytes.begin() + size};
}

bool is_letter_or_number(char32_t code) {
  const char category = *utf8proc_category_string(static_cast<utf8proc_int32_t>(code));
  return category == 'L' || category == 'N';
}

int terminal_columns(char32_t code) { return utf8proc_charwidth(static_cast<utf8proc_int32_t>(code)); }

std::u32string case_folded(char32_t code) {
  constexpr std::size_t kLongestDecomposition = 18;  // https://www.unicode.org/faq/normalization.html#12
  constexpr auto kOptions = static_cast<utf8proc_option_t>(UTF8PROC_CASEFOLD | UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT);
  std::array<utf8proc_int32_t, kLongestDecomposition> codes{};
  const utf8proc_ssize_t size =
      utf8proc_decompose_char(static_cast<utf8proc_int32_t>(code), codes.data(), std::ssize(codes), kOptions, nullptr);
  assert(size >= 0 && size <= std::ssize(codes));
  return {codes.begin(), codes.begin() + size};
}

}  // namespace planner::text
