#pragma once
// Collects the conditions under which the verdict (which failures the application survives) holds. A condition is a
// fact that swarmplan cannot see and a user can break, such as "every node has ./kiosk.conf". Most conditions belong to
// a part, that is, one thing that the application needs, such as a service or a data quorum (a replicated store). A
// part is required if the application does not work without it.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

/// The verdict on `part` holds only if `condition` is met.
struct OnlyIf {
  std::string part;  // The value is a Part::id, or empty for the whole application.
  model::Condition condition;
};

/// Returns, without duplicates, the conditions for surviving the loss of any one node or failure domain. They come from
/// the whole application, from the required parts, and from the member services of required quorums.
std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application);

/// Describes the losses of which a promise speaks. A condition belongs only to the losses that it affects.
struct LossesInQuestion {
  /// Returns true if one of the losses may take a member of the part, such as a task.
  std::function<bool(const Part&)> hit;
  /// The value is set if one of the losses takes too many managers for the heartbeat.
  std::optional<HeartbeatRisk> heartbeat;
};

/// Returns all single losses, and those that goals name.
LossesInQuestion all_losses(const model::Cluster& cluster, const Application& application);

/// Returns the losses that `goals` name. The result refers to `cluster` and `application`.
LossesInQuestion losses_of_goals(const model::Cluster& cluster, const Application& application,
                                 const std::vector<model::SurvivalGoal>& goals);

/// Returns the one loss after which the parts have `outcomes`. The result refers to `application` and `outcomes`.
LossesInQuestion one_loss(const Application& application, std::span<const Outcome> outcomes,
                          const std::optional<HeartbeatRisk>& heartbeat);

/// Returns those of the conditions above that affect one of `losses`.
std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application,
                                  const LossesInQuestion& losses);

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
