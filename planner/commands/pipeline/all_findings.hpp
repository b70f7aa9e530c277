// Gives `lint` and `report` the same list of findings. A layout with stack files after it is assessed twice: by itself,
// with its own services, and then with the stack files in their place.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// Holds what stack files need of the assessment of their layout.
struct CheckedLayout {
  /// This is the result of layout_for_files.
  model::Cluster for_files = {};
  /// The layout has findings of these rules by itself.
  std::set<std::string> rules = {};
};

/// `layout` must have a report.
CheckedLayout checked_layout(const Assessed& layout);

/// Works like `assess`, but the report has all findings, also those of Assessed::compose. If stack files were given,
/// pass their `layout` to leave its own findings out.
Assessed assess_with_findings(Opened opened, std::string_view file, const model::InputFiles& inputs, Ask ask,
                              const CheckedLayout* layout = nullptr);

/// Does the same for the whole input of a report, whose layout has the `text`.
Assessed assess_input(Opened opened, std::string_view text, std::string_view file, const model::InputFiles& inputs,
                      const Ask& ask);

/// Sorts by the order of `files`, and then by position.
void sort_by_files(std::vector<text::Finding>& findings, const std::vector<std::string>& files);

}  // namespace planner::pipeline
