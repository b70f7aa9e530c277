#pragma once
// Turns the bytes of any input file into clean text for the parsers: it removes the byte order mark, terminal colours,
// and the prompts and banners around pasted content. It records what it changed, so that the user can be told and so
// that commands can safely rewrite the file.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/intake/around_content.hpp"

namespace planner::intake {

/// Records how the file on disk differs from the cleaned text.
struct Form {
  /// The file begins with a byte order mark.
  bool mark = false;
  /// These lines, such as shell prompts and login banners, are not content. They were emptied in the text, or will be
  /// skipped by the parser of Docker's tables.
  std::vector<SkippedLine> skipped{};
  /// This line is the first that had escape sequences; 0 means that none had.
  int coloured_line = 0;
  /// The first line ends with CR LF.
  bool crlf = false;
  /// These sentences tell the user about problems in Docker's tables, such as a column that is cut off.
  std::vector<std::string> notes{};
};

struct Input {
  /// Every line keeps its original number.
  std::string text;
  Form form{};
};

/// Cleans the content of a file; refuse_encoding checks that it is UTF-8. A text with Docker's tables or messages keeps
/// its prompts and banners, which its own parser handles.
Input take_in(std::string bytes);

/// Returns sentences that tell the user what was skipped.
std::vector<std::string> notes_on(const Form& form);

/// Returns an error that says why Docker cannot read this stack file as it is saved, or nullopt if it can.
std::optional<text::Finding> refused_as_saved(const Form& form, std::string_view file);

/// Returns why overwriting the file with an edited text would lose something, or an empty string if it would not.
std::string why_not_rewritable(const Form& form);

/// Returns the text with CR LF line endings if the file had them.
std::string with_line_ends(std::string_view text, const Form& form);

/// Returns the text with a byte order mark if the file had one.
std::string with_mark(std::string_view text, const Form& form);

}  // namespace planner::intake
