#pragma once
// Splits pasted text into lines, and recognizes the lines that a terminal or a web page adds around the real content,
// so that parsers can skip them.
#include <initializer_list>
#include <string_view>

namespace planner::tables {

/// Takes the first line off the text, and returns it without its line end.
std::string_view take_line(std::string_view& text);

/// Returns the text without its leading and trailing whitespace.
std::string_view trimmed(std::string_view text);
/// Returns the text without its leading whitespace.
std::string_view from_first_word(std::string_view text);
/// Returns whether one of `starts` is a prefix of the line. Leading whitespace is not skipped.
bool begins_with_any(std::string_view line, std::initializer_list<std::string_view> starts);

/// Returns whether `name` can be a TOML key or a user name: it has only letters, digits, quotes, "_", "-" and ".".
bool is_dotted_name(std::string_view name);

/// Returns whether the line is a Markdown code fence.
bool is_fence(std::string_view line);

/// Returns whether the line is a prompt of sh, zsh, fish, PowerShell or cmd, with or without a command.
bool is_prompt(std::string_view line);

/// Describes a line that is not content as "a prompt", "a code fence", or "a message of another program" (such as a
/// warning of ssh, sudo, Ansible or docker). Returns an empty string for any other line.
std::string_view noise_in(std::string_view line);

}  // namespace planner::tables
