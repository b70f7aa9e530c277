#pragma once
// The commands that help to write a spec: `fmt` formats one, and `schema` prints the schemas and reference pages.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

struct Formatted {
  std::string text;
  std::vector<text::Finding> findings;  // TOML errors; `text` is then empty
};

/// Formats a spec as canonical TOML.
Formatted format(std::string_view text, std::string_view file);

/// "cluster": JSON Schema of a spec. "report", "simulate", "rehearse", "lint", "drift": JSON Schemas of their `--format
/// json` output. "reference": the spec reference in Markdown. "compose": the compose file reference in Markdown.
std::string schema(std::string_view what);

}  // namespace planner::pipeline
