#pragma once
// Explains a syntax error of toml++ in our own words, with the probable cause and its fix.
#include <cstddef>
#include <optional>
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/base/toml_text/notation.hpp"
#include "planner/base/toml_text/toml_parser.hpp"

namespace planner::toml_text {

/// `at` is the offset in `notation.toml` at which toml++ stopped, and `description` is its message.
text::Mistake explain_syntax_error(const Notation& notation, std::size_t at, std::string_view description);

// Explains duplicates that TOML forbids: a header or key that exists already, or an addition to a closed table or list.

/// Returns whether this message of toml++ is about a duplicate.
bool is_redefinition(std::string_view description);

/// `at` is the offset in `notation.toml` at which toml++ stopped, and `description` is its message.
text::Mistake explain_redefinition(const Notation& notation, std::size_t at, std::string_view description);

/// toml++ lets a header declare a table again after keys with dots have added only tables to it. Finds such a header.
std::optional<text::Mistake> overlooked_redefinition(const Notation& notation, const toml::table& document);

}  // namespace planner::toml_text
