#pragma once
// Detects when Swarm's dispatcher heartbeat is too short for the loss of several managers at once. The managers keep
// their quorum, but a healthy worker may not find a live manager in time, so Swarm marks it Down and restarts its
// tasks. Reports and lint findings use the result to recommend a longer heartbeat. A goal is a requirement in the
// user's TOML spec, such as "survive the loss of any two zones".
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts
// (services, managers and so on) and the hosts on which they may run. A HostLoss lists hosts that fail together.
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/links_after.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

struct HeartbeatRisk {
  int managers = 0;     // This many managers are lost at once.
  double needed_s = 0;  // A heartbeat of this many seconds is long enough for that loss.
  /// find_heartbeat_risk sets this to the lost failure domain, such as a zone. It stays empty for a goal that loses
  /// several domains or nodes at once. heartbeat_risk_of sets neither this field nor the following ones.
  std::optional<model::DomainIndex> domain = {};
  /// This is the position in the input of `domain` or, without a domain, of the goal that names the loss.
  text::SourceRange where = {};
  /// If true, the restarts can break a goal of the user: that the application survives such a loss, or that it reaches
  /// a given availability.
  bool endangers_goal = false;
};

/// Considers the loss of each single failure domain, and the losses that goals name. Returns the risk of the one that
/// takes the most managers but leaves them a quorum. Returns nullopt if the heartbeat is long enough for all of them.
/// find_verdict must have run on `application`, because it records which domains the managers do not survive
/// (Part::fatal).
std::optional<HeartbeatRisk> find_heartbeat_risk(const model::Cluster& cluster, const Application& application);

/// Considers only the losses that `goals` name.
std::optional<HeartbeatRisk> find_heartbeat_risk(const model::Cluster& cluster, const Application& application,
                                                 std::span<const model::SurvivalGoal> goals);

/// Returns true if one of the goals names a loss of that level, such as "zone".
bool names_level(std::span<const model::SurvivalGoal> goals, std::string_view level);

/// Returns the risk of one given loss. Returns nullopt if the heartbeat is long enough, if the managers are unknown or
/// lose their quorum, or if no worker is left.
std::optional<HeartbeatRisk> heartbeat_risk_of(const model::Cluster& cluster, const Application& application,
                                               const HostLoss& loss);

/// Returns the risk of any loss that takes this many managers, and leaves a quorum and a worker.
std::optional<HeartbeatRisk> heartbeat_risk_of(const model::Cluster& cluster, const Application& application, int lost);

/// Describes the consequence for a message: "the loss of eu may also restart tasks on healthy nodes".
std::string heartbeat_harm(const model::Cluster& cluster, const HeartbeatRisk& risk);

/// Returns the condition that a report attaches to its guarantees: "you set the heartbeat to 20 s: ...".
model::Condition condition_of(const model::Cluster& cluster, const HeartbeatRisk& risk);

/// Returns a clause that tells the user how to raise the heartbeat: with a key of the spec, or with a command for a
/// running Swarm.
std::string heartbeat_fix(const model::Cluster& cluster, const HeartbeatRisk& risk);

}  // namespace planner::application
