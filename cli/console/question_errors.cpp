#include "cli/console/question_errors.hpp"

#include "cli/console/colours.hpp"

namespace cli::inline console {
namespace {

std::string words_of(const planner::model::QuestionError& error) {
  std::string text;
  if (error.asked) text = option_of(*error.asked) + (error.value.empty() ? "" : " " + error.value) + ": ";
  text += error.what;
  if (error.better) text += "; say what with " + option_of(*error.better);
  return text;
}

}  // namespace

std::string option_of(planner::model::Asking part) {
  switch (part) {
    case planner::model::Asking::fail: return "--fail";
    case planner::model::Asking::stop: return "--stop";
    case planner::model::Asking::drain: return "--drain";
    case planner::model::Asking::cut: return "--cut";
    case planner::model::Asking::all: return "--all";
    case planner::model::Asking::max: return "--max";
    case planner::model::Asking::scale: return "--scale";
    case planner::model::Asking::down: return "--down";
    case planner::model::Asking::from: return "--from";
    case planner::model::Asking::one_way: return "--one-way";
    case planner::model::Asking::slow: return "--slow";
    case planner::model::Asking::lossy: return "--lossy";
    case planner::model::Asking::flap: return "--flap";
    case planner::model::Asking::update: return "--update";
    case planner::model::Asking::probe: return "--probe";
    case planner::model::Asking::secret: return "--secret";
    case planner::model::Asking::config: return "--config";
  }
  return "";
}

ExitCode report_wrong_question(std::span<const planner::model::QuestionError> errors, Streams& streams) {
  for (const planner::model::QuestionError& error : errors) tell(streams, "swarmplan: {}\n", words_of(error));
  return ExitCode::bad_input;
}

}  // namespace cli::inline console
