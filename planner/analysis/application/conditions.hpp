#pragma once
// Collects the conditions under which the verdict (which failures the application survives) holds. A condition is a
// fact that swarmplan cannot see and a user can break, such as "every node has ./kiosk.conf". Most conditions belong to
// a part, that is, one thing that the application needs, such as a service or a data quorum (a replicated store). A
// part is required if the application does not work without it.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/heartbeat_risk.hpp"

namespace planner::application {

/// The verdict on `part` holds only if `condition` is met.
struct OnlyIf {
  std::string part;  // The value is a Part::id, or empty for the whole application.
  model::Condition condition;
};

/// Returns, without duplicates, the conditions for surviving the loss of any one node or failure domain. They come from
/// the whole application, from the required parts, and from the member services of required quorums.
std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application);

/// Returns the same conditions as above, except that the caller decides the one about Swarm's heartbeat. Set `risk` if
/// the heartbeat period is too short for the loss in question, which adds the condition that the user raises it.
std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application,
                                  const std::optional<HeartbeatRisk>& risk);

/// Adds a condition such as "at least 3 nodes have the label db=true" to each service whose constraints need node
/// labels that the input does not show.
void add_label_conditions(const model::Cluster& cluster, Application& application);

/// Returns the template `condition.clause` with `condition.things` filled in: "every node has {}" becomes "every node
/// has ./kiosk.conf".
std::string clause_of(const model::Condition& condition);

/// Returns the texts of the conditions. Conditions with the same text template are merged into one text.
std::vector<std::string> clauses_of(const std::vector<OnlyIf>& conditions);

/// Returns true for a required part, and for a member service of a required quorum. `quorums` is the result of
/// required_quorums.
bool counts_for_verdict(const Part& part, const std::set<std::size_t>& quorums);

/// Returns the indices in Cluster::quorums of the data quorums without which the application does not work.
std::set<std::size_t> required_quorums(const Application& application);

}  // namespace planner::application
