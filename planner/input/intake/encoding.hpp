#pragma once
// Text is UTF-8, with or without its byte order mark, and its lines end with LF or CR LF. This file words the error
// for all other files.
#include <optional>
#include <string>
#include <string_view>

#include "planner/base/text/finding.hpp"

namespace planner::intake {

/// Returns an error with the cause and the command that converts the file, or nullopt if `bytes` are such a text.
/// `file` is its path, or "<stdin>" for a pipe.
std::optional<text::Finding> refuse_encoding(std::string_view bytes, std::string_view file);

/// Returns such a text unchanged, and the ASCII characters of any other. They show what kind of file it is, so a search
/// does not pass over a file that deserves the error. Never take values from the result.
std::string for_search(std::string bytes);

}  // namespace planner::intake
