#pragma once
// What the promises of a verdict depend on: things that a user can break, and that swarmplan cannot see.
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/heartbeat_risk.hpp"

namespace planner::application {

struct OnlyIf {
  std::string part;  // its id; empty: the whole application
  model::Condition condition;
};

/// Those of the required parts and of their members, each once, for any single loss.
std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application);

/// The same for one loss, which has this risk.
std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application,
                                  const std::optional<HeartbeatRisk>& risk);

/// Gives each service the condition that nodes have the labels which it asks for, if the input does not show them.
void add_label_conditions(const model::Cluster& cluster, Application& application);

/// "every node has ./kiosk.conf"
std::string clause_of(const model::Condition& condition);

/// The same conditions for a reader: those with the same clause are one.
std::vector<std::string> clauses_of(const std::vector<OnlyIf>& conditions);

/// True for a required part, and for a member of a required quorum, of which `quorums` has the indices.
bool counts_for_verdict(const Part& part, const std::set<std::size_t>& quorums);

/// The indices in Cluster::quorums of the required ones.
std::set<std::size_t> required_quorums(const Application& application);

}  // namespace planner::application
