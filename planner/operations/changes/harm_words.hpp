#pragma once
// Words the harms of a stop, for the printed steps and for --apply. `nodes` names the nodes that stop.
#include <string>

#include "planner/analysis/stops/stop_harms.hpp"

namespace planner::changes {

struct HarmWords {
  std::string sentence, fix;
  std::string allow;  // This value of --allow accepts the harm, if it needs consent.
};

/// A refusal has such words only if it is an outage. `for_good` is true if the nodes do not come back as they were.
HarmWords words_of(const stops::Harm& harm, const std::string& nodes, bool for_good);

/// Returns a clause about an outage: "etcd would keep only 1 of its 3 members and needs 2".
std::string outage_clause(const stops::Harm& harm);

/// Returns a clause that says why a step with this outlook is left out.
std::string why_refused(const stops::Outlook& outlook);

}  // namespace planner::changes
