#pragma once
// Names the command-line options in errors about a simulation or a rehearsal.
#include <span>
#include <string>

#include "cli/console/error.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/model/question.hpp"

namespace cli::inline console {

/// "--fail"
std::string option_of(planner::model::Asking part);

/// Reports each error on the error stream; returns exit code 2.
ExitCode report_wrong_question(std::span<const planner::model::QuestionError> errors, Streams& streams);

}  // namespace cli::inline console
