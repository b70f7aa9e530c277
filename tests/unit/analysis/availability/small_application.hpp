#pragma once
// This file generates small random applications with failure rates, and computes their expected downtime by brute force
// over all combinations of failures and all placements of tasks. Tests compare swarmplan's availability figures with
// the result, so the brute force shares no code with the analysis.
#include <cstdint>
#include <string>
#include <vector>

namespace planner::test {

using Hosts = unsigned;  // Bit i is set if host i belongs to the set.

/// Describes hosts that fail together: a single host, a zone, or the hosts on one power feed.
struct SmallFailureDomain {
  Hosts hosts = 0;
  /// `p` is the probability of being down at any moment. `failures_per_year` is 0 if the spec gives only `p`.
  double p = 0, failures_per_year = 0;
};

/// A `database` is one task with a local volume, so it cannot move. A `web` service is stateless and can restart on
/// another host. `members` are three replicating tasks of which two must be up.
enum class SmallPartKind : std::uint8_t { database, web, members };

/// Describes one service, or one group of replicating services, that the application needs.
struct SmallPart {
  SmallPartKind workload = SmallPartKind::web;
  /// The constraints allow these hosts. SmallPartKind::members does not use the field.
  Hosts allowed = 0;
  /// Each possible placement lists the host index of every task.
  std::vector<std::vector<int>> placements;
};

struct SmallApplication {
  std::string spec;  // This TOML text describes the application to swarmplan.
  int hosts = 0;     // The hosts are numbered from 0 to hosts - 1.
  Hosts managers = 0;
  std::vector<SmallFailureDomain> failure_domains;
  std::vector<SmallPart> parts;
  bool pinned = false;  // Every task is pinned to one host.
};

SmallApplication draw_small_application(std::uint64_t seed);

/// Gives the time from the loss of a node until its tasks start elsewhere, without their restart delay. `new_leader`
/// applies if a manager is lost, which may force an election, and `same_leader` applies otherwise.
struct RestartSeconds {
  double same_leader = 0, new_leader = 0;
};

/// Returns the expected downtime in minutes per year for the worst placement. Time without a majority of the managers
/// counts as downtime.
double minutes_by_force(const SmallApplication& drawn, const RestartSeconds& restart);

}  // namespace planner::test
