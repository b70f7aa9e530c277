#pragma once
// This file implements the commands that help to write a spec, the TOML file that describes a Swarm. `fmt` formats a
// spec, and `schema` prints the JSON Schemas and the reference pages.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

struct Formatted {
  std::string text;
  /// `findings` lists the TOML errors. If there are any, `text` is empty.
  std::vector<text::Finding> findings;
};

/// Formats a spec as canonical TOML. `file` names the spec in errors.
Formatted format(std::string_view text, std::string_view file);

/// Returns the document that `what` names. "cluster" gives the JSON Schema of a spec. "report", "simulate", "rehearse",
/// "lint" and "drift" give the JSON Schema of that command's JSON output. "reference" and "compose" give the Markdown
/// reference of specs and of compose files.
std::string schema(std::string_view what);

}  // namespace planner::pipeline
