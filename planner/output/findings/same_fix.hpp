#pragma once
// Gathers the findings that one fix answers, so that text says each thing once.
#include <span>
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::findings {

/// Findings at one position whose messages differ only in the service, or the place of a layout, that they name.
struct SharedPosition {
  std::vector<const text::Finding*> findings;
  bool repeats = false;  // so does the message of the position before it
};

/// Findings with the same rule and severity, whose fixes differ at most in the place that they name. Positions whose
/// messages are alike follow each other.
using SameFix = std::vector<SharedPosition>;

/// In the order of their first findings. Findings without a fix are together only if they have the same position. The
/// result points into `findings`.
std::vector<SameFix> gather_by_fix(std::span<const text::Finding> findings);

/// "services.a has …; the same for b and c", or "the same for b and c" if it repeats.
std::string message_of(const SharedPosition& position);

/// "add a zone in ams; the same for lon and par". Empty if the findings have no fix.
std::string fix_of(const SameFix& positions);

}  // namespace planner::findings
