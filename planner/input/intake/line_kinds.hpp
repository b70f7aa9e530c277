#pragma once
// Classifies single lines of pasted input, to tell where the content of a file begins and which lines a terminal or a
// web page has added.
#include <string_view>

#include "planner/input/tables/surroundings.hpp"

namespace planner::intake {

/// is_fence recognizes a Markdown code fence, and is_prompt a shell prompt. noise_in describes such a line or a message
/// of another program ("a prompt"), and returns "" for content. take_line removes and returns the first line of a text,
/// and trimmed strips whitespace from both ends.
using tables::is_fence, tables::is_prompt, tables::noise_in, tables::take_line, tables::trimmed;

/// Returns whether the line is a TOML header, or a top-level key of a stack file such as `services:`.
bool opens_section(std::string_view line);

/// Returns whether the line is the comment that begins a baseline, the file of accepted findings for `swarmplan lint`.
bool opens_baseline(std::string_view line);

/// Returns whether the line has the form NAME = VALUE, as in TOML and env files.
bool is_assignment(std::string_view line);

/// Returns whether `text` begins with a JSON object or a list of objects. The text may have many lines.
bool opens_json(std::string_view text);

/// Returns whether the line looks like a sentence or a divider of a login banner, or like a label such as "yaml" or
/// "Copy code" that a web page shows above its code.
bool is_heading(std::string_view line);

}  // namespace planner::intake
