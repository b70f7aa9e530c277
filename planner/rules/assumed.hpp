#pragma once
// Helps lint rules with assumed values: values in a stack file that come from the default of a variable, as in
// ${PORT:-80}. An error that follows from such a value is only a warning, because the shell that deploys may set
// another value. So a default never keeps swarmplan from generating a stack file, as an error would. A model::Text is a
// string from a stack file that records its position and whether it depends on a variable.
#include <algorithm>

#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::rules {

/// If `assumed` is true, lowers the finding to at most a warning that applies "unless its variable is set". The report
/// then lists setting the variable as a condition, instead of counting the service as broken. Otherwise the finding is
/// returned unchanged.
inline text::Finding unless_set(bool assumed, text::Finding finding) {
  if (!assumed) return finding;
  finding.severity = std::min(finding.severity, text::Severity::warning);
  finding.message = finding.message.after("unless its variable is set, ");
  finding.bearing.kind = text::Bearing::Kind::condition;
  finding.bearing.clause = "you set the variables whose default `swarmplan lint` warns of";
  return finding;
}

/// Returns true if any of the texts comes from the default of a variable.
inline bool any_assumed(const std::vector<model::Text>& texts) {
  return std::ranges::any_of(texts, &model::Text::is_assumed);
}

}  // namespace planner::rules
