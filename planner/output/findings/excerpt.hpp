#pragma once
// The line of a finding, with a caret below the position.
#include <span>
#include <string>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/source_range.hpp"
#include "planner/base/text/text_position.hpp"

namespace planner::findings {

struct Excerpt {
  std::string line;  // fits the terminal; "..." marks a cut; empty if the text has no such line
  int caret = 0;     // columns in front of the caret
  int width = 1;     // columns to underline
};

/// The excerpt masks the `passwords` of the indexed text.
Excerpt excerpt_at(const text::TextIndex& index, text::SourceRange where, int columns,
                   std::span<const docker::Password> passwords = {});

}  // namespace planner::findings
