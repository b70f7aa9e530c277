#pragma once
// The parts of a question to simulate or rehearse, and
// errors in them. The caller decides how to spell each part.
#include <optional>
#include <string>
#include <vector>

namespace planner::model {

enum class Asking {
  fail,
  stop,
  drain,
  cut,
  all,
  max,
  scale,
  down,
  from,
  one_way,
  slow,
  lossy,
  flap,
  update,
  probe,
  secret,
  config
};

struct QuestionError {
  std::optional<Asking> asked;        // the wrong part; nullopt: the whole question
  std::string value;                  // of that part, as typed; empty: any
  std::string what;                   // "there is no x in this spec"
  std::optional<Asking> better = {};  // an option that would help
};

/// Safe for a terminal: the user's own words go through text::visible_text.
std::vector<QuestionError> visible(std::vector<QuestionError> errors);

}  // namespace planner::model
