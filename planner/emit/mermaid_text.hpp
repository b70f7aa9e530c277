#pragma once
// Text of Mermaid diagrams.
#include <string>
#include <string_view>

#include "planner/emit/languages.hpp"

namespace planner::emit {

struct MermaidLanguage {
  /// Replaces everything but letters, digits and simple punctuation by Mermaid's numeric entities ("#35;"), so that
  /// nothing ends a label or is read as HTML or Markdown.
  static std::string quote(std::string_view text);
};

/// Returns a label in quotes, of one or two lines.
Mermaid mermaid_label(std::string_view text);
Mermaid mermaid_label(std::string_view first, std::string_view second);

}  // namespace planner::emit
