#pragma once
// Text for a terminal: what comes from outside neither moves the cursor nor colours anything.
#include <string>
#include <string_view>

#include "planner/base/text/quoted.hpp"

namespace planner::text {

struct TerminalLanguage {
  /// On one line.
  static std::string quote(std::string_view text);
};

using Terminal = Quoted<TerminalLanguage>;

/// Quotes each line of a text that is laid out already.
Terminal terminal_lines(std::string_view text);

}  // namespace planner::text
