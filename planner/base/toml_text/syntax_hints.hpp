#pragma once
// Explains a syntax error of toml++ in our own words, with the probable cause and its fix.
#include <cstddef>
#include <string_view>

#include "planner/base/text/mistake.hpp"
#include "planner/base/toml_text/notation.hpp"

namespace planner::toml_text {

/// `at` is the offset in `notation.toml` at which toml++ stopped, and `description` is its message.
text::Mistake explain_syntax_error(const Notation& notation, std::size_t at, std::string_view description);

}  // namespace planner::toml_text
