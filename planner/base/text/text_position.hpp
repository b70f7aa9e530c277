#pragma once
// Converts byte offsets to lines and columns (in code points), and checks for valid UTF-8.
#include <cstddef>
#include <optional>
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/mistake.hpp"

namespace planner::text {

/// The number of code points in UTF-8 text.
int code_points(std::string_view text);

/// Line of the byte at `at`, from 1; linear in `at`.
int line_of(std::string_view text, std::size_t at);

/// Column of the byte at `at` in its line, from 1, in code points.
int column_of(std::string_view text, std::size_t at);

/// Offset of the first invalid UTF-8 byte; nullopt if there is none. Surrogates and overlong forms are invalid.
std::optional<std::size_t> first_byte_not_utf8(std::string_view text);

/// A syntax error at its line and column.
Finding syntax_finding(std::string_view text, std::string_view file, const Mistake& mistake);

}  // namespace planner::text
