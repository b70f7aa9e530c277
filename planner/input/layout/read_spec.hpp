#pragma once
// Reads the TOML text of a spec, with its sections and places. Reports every mistake.
#include <set>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/base/toml_text/notation.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

struct SpecReading {
  Spec spec;
  bool complete = true;                 // false: truncated by a syntax error, so missing keys mean nothing
  std::vector<text::Finding> findings;  // all errors
  std::set<text::SourceRange> damaged;  // as in Decoder
  std::vector<text::Comment> comments;  // views into the text
};

SpecReading read_spec(std::string_view text, std::string_view file);

}  // namespace planner::layout
