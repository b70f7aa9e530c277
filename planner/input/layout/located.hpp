#pragma once
// Values of a spec with their positions.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/text/source_range.hpp"

namespace planner::layout {

template <class T>
struct Located {
  T value{};
  text::SourceRange where;
};

using Text = std::optional<Located<std::string>>;
using Integer = std::optional<Located<std::int64_t>>;
using Number = std::optional<Located<double>>;
using Flag = std::optional<Located<bool>>;
using Texts = std::vector<Located<std::string>>;
using Numbers = std::vector<Located<double>>;
using Integers = std::vector<Located<std::int64_t>>;

inline std::vector<std::string> values_of(const Texts& texts) {
  std::vector<std::string> values;
  for (const Located<std::string>& text : texts) values.push_back(text.value);
  return values;
}

inline std::string text_of(const Text& text) { return text ? text->value : std::string(); }

/// A list that distinguishes "empty" from "not given".
struct TextList {
  Texts items;
  text::SourceRange where;
};

struct TextEntry {
  Located<std::string> key;
  Located<std::string> value;
};
using TextMap = std::vector<TextEntry>;

struct IntegerEntry {
  Located<std::string> key;
  Located<std::int64_t> value;
};
using IntegerMap = std::vector<IntegerEntry>;

/// NAME = [strings], or NAME = a table of the same.
struct TextListEntry {
  Located<std::string> key;
  Texts items;
  bool is_table = false;
  std::vector<TextListEntry> entries;
};
using TextListMap = std::vector<TextListEntry>;

/// One cell of a table of tables of numbers.
struct NumberCell {
  Located<std::string> row;
  Located<std::string> column;
  Located<double> value;
};
using NumberTable = std::vector<NumberCell>;

}  // namespace planner::layout
