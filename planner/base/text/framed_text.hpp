#pragma once
// Converts a file's content to and from the "framed" form on which the YAML and TOML editing code works: it has no byte
// order mark, and has a line break before its first line. Any line can then be added or removed together with the break
// before it, so a missing final break needs no special case.
#include <string>
#include <string_view>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/text_lines.hpp"

namespace planner::text {

/// Returns the framed form of the content `file`. The added break is LF or CRLF, like that of the first line.
inline std::string framed(std::string_view file) {
  return std::string(line_break_of(file)).append(without_byte_order_mark(file));
}

/// Undoes `framed(file)` after the edits. `file` is the original content, whose byte order mark is restored.
inline std::string unframed(std::string_view edited, std::string_view file) {
  std::string result(file.starts_with(kByteOrderMark) ? kByteOrderMark : "");
  return result.append(edited.substr(next_line(edited, 0)));
}

}  // namespace planner::text
