#pragma once
// Holds the documentation of one lint rule, which `swarmplan explain RULE` prints. The build embeds it from the rule's
// Markdown file, planner/rules/GROUP/NAME.md: see embed_pages.cmake.
#include <span>
#include <string_view>

#include "planner/base/text/sources.hpp"

namespace planner::rules {

/// In each text, a paragraph is one line.
struct RulePage {
  std::string_view summary;    // `summary` describes the mistake in one line.
  std::string_view why;        // `why` explains the consequence, with numbers and a source.
  std::string_view fix;        // `fix` tells the user what to change.
  std::string_view automatic;  // `automatic` says what `lint --fix` does, or why it does nothing.
  /// These files are the smallest input with the mistake, and also test the rule.
  std::span<const text::SourceFile> bad;
  std::span<const text::SourceFile> good;  // These files are the same input without the mistake.
};

}  // namespace planner::rules
