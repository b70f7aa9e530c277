#pragma once
// Improves error messages whose real cause is copying and pasting: look-alike characters such as curly quotes and
// no-break spaces, or a shell prompt or Markdown code fence in the middle of a file. A text::Finding is an error or a
// warning with its position in a file.
#include <span>
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace planner::intake {

/// Rewords the errors among `findings` that have such a cause, and moves the position of a syntax error to that cause.
/// It neither adds nor removes findings. `sources` maps file names to their texts.
void name_pasted_causes(std::span<text::Finding> findings, const text::Sources& sources);

/// Returns whether some line of the text is indented with a no-break space or a similar character.
bool has_pasted_indentation(std::string_view text);

}  // namespace planner::intake
