#pragma once
// What the two syntaxes of Traefik's rules accept of a matcher, and how a wrong one is written in them.
#include <string>
#include <vector>

#include "planner/rules/traefik_rule_reader.hpp"

namespace planner::rules {

struct RuleSyntax {
  int version = 3;  // 2 or 3
  bool tcp = false;
  bool wildcards = true;  // Host(`*.example.com`) matches subdomains
};

/// Why Traefik refuses a rule with this matcher, as a clause; empty if it does not.
std::string why_matcher_is_refused(const TraefikMatcher& matcher, const RuleSyntax& syntax);

/// Why no request matches one of its values, as a clause; empty if some may.
std::string why_matcher_is_idle(const TraefikMatcher& matcher, const RuleSyntax& syntax);

/// What it probably means, in this syntax. `alone`: the rule has nothing else, so it needs no parentheses.
std::string corrected_matcher(const TraefikMatcher& matcher, const RuleSyntax& syntax, bool alone);

}  // namespace planner::rules
