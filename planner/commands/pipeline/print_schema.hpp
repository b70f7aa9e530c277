#pragma once
// Schemas and reference pages.
#include <string>
#include <string_view>

namespace planner::pipeline {

/// "cluster": JSON Schema of a spec. "report", "simulate", "rehearse", "lint", "drift": JSON Schemas of their `--format
/// json` output. "reference": the spec reference in Markdown. "compose": the compose file reference in Markdown.
std::string schema(std::string_view what);

}  // namespace planner::pipeline
