#pragma once
// Turns one-line zones, `[az-1] managers = 1, workers = 10`, into TOML. A single pass that recognises only strings,
// comments and nested brackets. Leaves valid TOML unchanged.
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::toml_text {

struct Notation {
  std::string toml;                     // as many lines as the input; bodies keep their columns
  std::vector<int> zone_lines;          // rewritten lines, ascending
  std::vector<std::size_t> zone_ends;   // for each of them, the offset in `toml` of its closing brace
  std::vector<text::Finding> findings;  // the first hundred rejected lines, which are blank in `toml`, and lines with
                                        // pasted blanks, which are read with ordinary ones
  std::vector<text::Comment> comments;
};

Notation rewrite_notation(std::string_view text, std::string_view file);

}  // namespace planner::toml_text
