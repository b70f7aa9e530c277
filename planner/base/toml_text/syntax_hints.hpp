#pragma once
// Turns the errors of the toml++ parser into messages that give the probable cause and its fix. A text::Mistake holds
// such a message with its position. `notation.toml` is the text that toml++ has parsed: the user's file, with
// swarmplan's shorthand for zones rewritten as standard TOML.
#include <cstddef>
#include <optional>
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/base/toml_text/notation.hpp"
#include "planner/base/toml_text/toml_parser.hpp"

namespace planner::toml_text {

/// Explains a syntax error for which is_redefinition() is false. toml++ stopped at the offset `at` in `notation.toml`,
/// with the message `description`.
text::Mistake explain_syntax_error(const Notation& notation, std::size_t at, std::string_view description);

// A redefinition is a header or key that exists already, or an addition to a table or list that was written inline,
// such as `a.c = 2` after `a = {b = 1}`. TOML forbids both.

/// Returns whether this message of toml++ is about a redefinition.
bool is_redefinition(std::string_view description);

/// Explains a redefinition. The parameters are those of explain_syntax_error().
text::Mistake explain_redefinition(const Notation& notation, std::size_t at, std::string_view description);

/// Finds a redefinition that toml++ wrongly accepts: a header that declares a table again after dotted keys have added
/// only subtables to it. For example, `b.c.d = 1` under [a] defines a.b, so a later header [a.b] is invalid. `document`
/// is the result of the parser.
std::optional<text::Mistake> overlooked_redefinition(const Notation& notation, const toml::table& document);

}  // namespace planner::toml_text
