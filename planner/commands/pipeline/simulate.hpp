#pragma once
// Predicts what a failure leaves, from a spec and a question.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/model/question.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::pipeline {

/// References as the user typed them. All failures are simultaneous.
struct WhatIf {
  std::vector<std::string> fail, drain;
  std::vector<std::string> cut;   // "A:B"
  std::string max;                // a level: how many of its domains may be stopped in addition; empty: not requested
  std::optional<int> seeds = {};  // random scheduling runs; nullopt: the default
};

struct WhatIfAnswer {
  bool valid = false;  // false: `findings` has the errors in the spec
  std::vector<text::Finding> findings;
  std::vector<model::QuestionError> errors;  // errors in the question; then there is no answer
  std::string content;
  bool holds = true;  // the quorum survives, no goal is broken, no part of the application stops
};

/// `format`: text, json, markdown. `columns`: of the text.
WhatIfAnswer simulate(std::string_view text, std::string_view file, const WhatIf& question, std::string_view format,
                      const model::InputFiles& inputs = {}, int columns = text::kPageWidth);

}  // namespace planner::pipeline
