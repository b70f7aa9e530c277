#include "planner/base/model/question.hpp"

#include "planner/base/text/visible_text.hpp"

namespace planner::model {

std::vector<QuestionError> visible(std::vector<QuestionError> errors) {
  for (QuestionError& error : errors) {
    error.value = text::visible_text(error.value);
    error.what = text::visible_text(error.what);
  }
  return errors;
}

}  // namespace planner::model
