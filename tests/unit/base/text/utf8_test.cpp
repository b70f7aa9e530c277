#include "planner/base/text/utf8.hpp"

#include <doctest/doctest.h>

#include "planner/base/text/visible_text.hpp"

namespace planner::test::utf8_test {

TEST_CASE("every character is written, read again, and has a folded form") {
  int wrong = 0;
  for (char32_t code = 0; code <= 0x10FFFF; ++code) {
    if (code >= 0xD800 && code <= 0xDFFF) continue;
    const std::string bytes = text::utf8_of(code);
    const text::Utf8Character read = text::character_at(bytes, 0);
    if (!read.is_valid || read.code != code || read.bytes != bytes.size() || text::case_folded(code).empty()) ++wrong;
  }
  CHECK(wrong == 0);
}

TEST_CASE("a byte that is not UTF-8 is one invalid character") {
  for (const char* bytes : {"\x80", "\xC3", "\xC3(", "\xC0\xAF", "\xED\xA0\x80", "\xF4\x90\x80\x80", "\xFF"}) {
    const text::Utf8Character read = text::character_at(bytes, 0);
    CHECK_FALSE(read.is_valid);
    CHECK(read.bytes == 1);
  }
  CHECK(text::character_at("a", 1).bytes == 0);
}

TEST_CASE("emoji are two columns wide, and the vowel marks of Thai have no width") {
  CHECK(text::width_of("✅") == 2);
  CHECK(text::width_of("กรุง") == 3);
}

}  // namespace planner::test::utf8_test
