#pragma once
// `diagram`: a picture of the layout and of who needs whom, also after a failure.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/model/question.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

struct DrawnDiagram {
  bool valid = false;  // false: `findings` has the errors in the spec
  std::vector<text::Finding> findings;
  std::vector<model::QuestionError> errors;  // errors in the question; then there is no picture
  std::string content;
};

/// `fail`: references as in a simulation. `format`: svg, mermaid, dot.
DrawnDiagram draw_diagram(std::string_view text, std::string_view file, const std::vector<std::string>& fail,
                          std::string_view format, const model::InputFiles& inputs = {});

}  // namespace planner::pipeline
