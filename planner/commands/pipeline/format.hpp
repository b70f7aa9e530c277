#pragma once
// Formats a spec as canonical TOML.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

struct Formatted {
  std::string text;
  std::vector<text::Finding> findings;  // TOML errors; `text` is then empty
};

Formatted format(std::string_view text, std::string_view file);

}  // namespace planner::pipeline
