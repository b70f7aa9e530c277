#pragma once
// Text of shell scripts and commands.
#include <string>
#include <string_view>

#include "planner/emit/languages.hpp"

namespace planner::emit {

struct ShellLanguage {
  /// One word.
  static std::string quote(std::string_view word);
  static Shell comment(std::string_view text);
};

/// Returns text that may follow `# ` in a script. Replaces everything but printable ASCII by `?`.
inline constexpr auto shell_comment = ShellLanguage::comment;

}  // namespace planner::emit
