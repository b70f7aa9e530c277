#pragma once
// Finds the matchers in the rule of a Traefik router, such as Host(`a.example`) && !Path(`/admin`).
#include <string>
#include <string_view>
#include <vector>

namespace planner::rules {

struct TraefikMatcher {
  std::string name;
  std::vector<std::string> values = {};
  bool misquoted = false;          // some value is neither in backticks nor in double quotes
  std::size_t begin = 0, end = 0;  // in the rule
};

struct TraefikRule {
  enum class Form {
    sound,
    unseen,      // a variable stands for more than a value
    incomplete,  // an operator lacks a matcher, which a variable that is not set also causes
    malformed,
  };
  Form form = Form::sound;
  std::vector<TraefikMatcher> matchers = {};
};

/// `rule` is in the syntax of a stack file, with its variables and doubled dollar signs.
TraefikRule read_traefik_rule(std::string_view rule);

}  // namespace planner::rules
