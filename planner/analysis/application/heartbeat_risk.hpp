#pragma once
// Losses that the managers survive, but after which Swarm can mark healthy nodes Down and restart their tasks.
#include <optional>
#include <string>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/links_after.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

struct HeartbeatRisk {
  int managers = 0;                               // that are lost at once
  double needed_s = 0;                            // a heartbeat that is long enough for that
  std::optional<model::DomainIndex> domain = {};  // that holds them
  text::SourceRange where = {};                   // of that domain, or else of the goal that names the loss
  bool endangers_goal = false;                    // a goal on the application covers such a loss
};

/// For the single domain, or the loss that a goal names, with the most managers. Nullopt if the heartbeat is long
/// enough for all of these. Needs Part::fatal.
std::optional<HeartbeatRisk> find_heartbeat_risk(const model::Cluster& cluster, const Application& application);

/// The same for one loss.
std::optional<HeartbeatRisk> heartbeat_risk_of(const model::Cluster& cluster, const Application& application,
                                               const HostLoss& loss);

/// "the loss of eu may also restart tasks on healthy nodes"
std::string heartbeat_harm(const model::Cluster& cluster, const HeartbeatRisk& risk);

model::Condition condition_of(const model::Cluster& cluster, const HeartbeatRisk& risk);

/// What to set, as a clause: the key of a spec, or the command for a running Swarm.
std::string heartbeat_fix(const model::Cluster& cluster, const HeartbeatRisk& risk);

}  // namespace planner::application
