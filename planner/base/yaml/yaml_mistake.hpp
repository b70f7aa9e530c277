#pragma once
// Explains the errors of libyaml in our own words.
#include <string_view>

namespace planner::yaml {

struct YamlMistake {
  std::string_view problem;  // the text of libyaml
  bool at_start;             // points at the start of the key or quote, not where parsing stopped
  std::string_view message;
  std::string_view help;
};

/// `at` is the text from the position of the problem on.
YamlMistake explain(std::string_view problem, std::string_view at);

}  // namespace planner::yaml
