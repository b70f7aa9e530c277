#pragma once
// An error that follows from the default of a variable is a warning, because the shell that deploys may set another
// value. So a default never keeps a stack from being printed.
#include <algorithm>

#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::rules {

/// Returns the finding as a warning that says so if `assumed` is set, and otherwise unchanged.
inline text::Finding unless_set(bool assumed, text::Finding finding) {
  if (!assumed) return finding;
  finding.severity = std::min(finding.severity, text::Severity::warning);
  finding.message.insert(0, "unless its variable is set, ");
  finding.bearing.kind = text::Bearing::Kind::condition;
  finding.bearing.clause = "you set the variables whose default `swarmplan lint` warns of";
  return finding;
}

/// Splits the entries whose name and value are the default of one variable: "${LABEL:-a=b}".
inline std::vector<model::Pair> split_defaults(std::vector<model::Pair> pairs) {
  for (auto& [name, value] : pairs) {
    const std::size_t equals = name->find('=');
    if (!name.is_assumed() || !value->empty() || equals == std::string::npos) continue;
    value = {name->substr(equals + 1), name.where, name.how()};
    name = {name->substr(0, equals), name.where, name.how()};
  }
  return pairs;
}

inline bool any_assumed(const std::vector<model::Text>& texts) {
  return std::ranges::any_of(texts, &model::Text::is_assumed);
}

}  // namespace planner::rules
