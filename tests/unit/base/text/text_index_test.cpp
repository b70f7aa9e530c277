#include "planner/base/text/text_position.hpp"

#include <doctest/doctest.h>

#include <random>
#include <string>

#include "tests/support/random_cases.hpp"

namespace planner::test::text_index_test {
namespace {

TEST_CASE("lines and columns of a small text") {
  const text::TextIndex index = text::index_text("ab\r\n\n\tü€x\nend");
  CHECK(text::line_at(index, 1) == "ab");
  CHECK(text::line_at(index, 2).empty());
  CHECK(text::line_at(index, 4) == "end");
  CHECK(text::line_at(index, 5).empty());
  CHECK(text::line_at(index, 0).empty());
  CHECK(text::range_at(index, 6, 2) == text::SourceRange{3, 2, 1});   // ü
  CHECK(text::range_at(index, 8, 99) == text::SourceRange{3, 3, 2});  // €x, not beyond the line
  CHECK(text::range_at(index, 999, 1) == text::SourceRange{4, 4, 1});
  CHECK(text::offset_of(index, 3, 3) == 8);
  CHECK(text::offset_of(index, 3, 99) == 12);
  CHECK(text::offset_of(index, 9, 1) == 16);
  CHECK(text::line_at(text::index_text(""), 1).empty());
  CHECK(text::range_at(text::index_text(""), 0, 1) == text::SourceRange{1, 1, 1});
}

/// The same, by scanning from the start.
text::SourceRange walked(std::string_view text, std::size_t offset) {
  text::SourceRange range;
  for (std::size_t i = 0; i < offset; ++i) {
    if (text[i] == '\n')
      range = {range.line + 1, 1, 1};
    else if ((static_cast<unsigned char>(text[i]) & 0xC0U) != 0x80U)
      ++range.column;
  }
  return range;
}

TEST_CASE("random texts, including long lines: equal to a scan, in both directions") {
  std::mt19937 random(7);
  for (int round = 0; round < test::cases(20); ++round) {
    std::string text;
    const std::string pieces[] = {"a", "ü", "€", "😀", "\n", "bcdefgh"};
    const int breaks = round % 2 == 0 ? 400 : 6;  // many short lines or one long one
    for (int i = 0; i < 2500; ++i) {
      const auto pick = static_cast<int>(random() % 400);
      text += pick < breaks / 40 ? pieces[4] : pieces[std::min<std::size_t>(random() % 6, 5) % 4];
    }
    const text::TextIndex index = text::index_text(text);
    for (std::size_t offset = 0; offset < text.size(); offset += 1 + random() % 13) {
      if ((static_cast<unsigned char>(text[offset]) & 0xC0U) == 0x80U) continue;
      const text::SourceRange range = text::range_at(index, offset, 1);
      const text::SourceRange expected = walked(text, offset);
      REQUIRE(range.line == expected.line);
      REQUIRE(range.column == expected.column);
      REQUIRE(text::offset_of(index, range.line, range.column) == offset);
    }
  }
}

}  // namespace
}  // namespace planner::test::text_index_test
