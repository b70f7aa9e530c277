#pragma once
// The time to commit a change: the round trip from the leader to a majority, for every possible leader.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/links/change_times.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// About a third of a second. One step compares two zones.
constexpr std::int64_t kLatencySteps = 20'000'000;

struct Leader {
  model::PlaceIndex place{};  // a zone with managers; any of them may lead
  int managers = 0;
  double commit_ms = 0;
};

/// What somebody waits for who asks a manager of this zone, over all managers that may lead.
struct Operator {
  model::PlaceIndex place{};
  double best_ms = 0, typical_ms = 0, slow_ms = 0;  // one change: with the best leader, the mean, slow with the worst
  double update_best_ms = 0, update_mean_ms = 0, update_worst_ms = 0;  // `docker service update --detach`
};

/// The slowest possible leader after one loss that the quorum survives.
struct SlowLeader {
  std::string lost;           // id of the domain or host name of the manager
  model::PlaceIndex place{};  // where that leader is
  double commit_ms = 0;
};

struct Latency {
  bool estimated = false;       // at least one round trip is estimated from coordinates
  std::vector<Leader> leaders;  // in place order
  double best_ms = 0;
  double mean_ms = 0;  // over all managers, with equal probability
  double worst_ms = 0;
  std::optional<SlowLeader> worst_after_loss;  // nullopt: no single loss is survived, or a limit was reached
  double longest_rtt_ms = 0;                   // between a zone with managers and any zone with nodes of the Swarm
  model::PlaceIndex longest_from{}, longest_to{};
  std::vector<Operator> operators;    // quickest updates first; zones with a known round trip to every manager
  std::optional<Seconds> form = {};   // from the first manager of the plan
  std::optional<Seconds> elect = {};  // also nullopt if the quorum is lost with the leader
};

struct LatencyJudged {
  std::optional<Latency> latency;
  std::string reason;  // why there is no result or no worst_after_loss; otherwise empty
};

/// `managers`: from model::managers_of, at least one.
LatencyJudged judge_latency(const model::Cluster& cluster, const SiteMap& map,
                            const std::vector<model::NodeIndex>& managers, std::int64_t steps = kLatencySteps);

/// The slowest leader among managers that are up; nullopt if no reachable side has a majority. `up` by manager,
/// `down_parts` by part: a site with all parts down forwards no traffic.
std::optional<SlowLeader> slowest_leader(const model::Cluster& cluster, const SiteMap& map, const std::vector<bool>& up,
                                         const std::vector<bool>& down_parts);

}  // namespace planner::links
