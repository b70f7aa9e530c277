#pragma once
// Text in the DOT language of Graphviz.
#include <string>
#include <string_view>
#include <vector>

#include "planner/emit/languages.hpp"

namespace planner::emit {

struct DotLanguage {
  /// For the inside of a label, where Graphviz replaces entities (&lt;) and sequences (\N).
  /// https://graphviz.org/docs/attr-types/escString/
  static std::string quote(std::string_view text);
};

/// Returns a label in quotes that shows each line literally.
Dot dot_label(const std::vector<std::string>& lines);

}  // namespace planner::emit
