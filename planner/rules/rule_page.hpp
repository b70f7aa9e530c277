#pragma once
// The text and the examples of a rule. The build reads them from GROUP/NAME.md: see embed_pages.cmake.
#include <span>
#include <string_view>

#include "planner/base/text/sources.hpp"

namespace planner::rules {

/// Each paragraph of a text is one line.
struct RulePage {
  std::string_view summary;                // one line
  std::string_view why;                    // the consequence, with numbers and source
  std::string_view fix;                    // what to change
  std::string_view automatic;              // what `lint --fix` does, or the reason why it does nothing
  std::span<const text::SourceFile> bad;   // the smallest input that has the mistake; also the rule's test
  std::span<const text::SourceFile> good;  // the same input without the mistake
};

}  // namespace planner::rules
