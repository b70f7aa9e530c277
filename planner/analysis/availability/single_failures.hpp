#pragma once
// Computes the share of the year in which the application is down because of a single failure, which is most of its
// downtime. A risk is a machine or a failure domain with a failure rate, and its cost is the downtime that it causes. A
// part is one thing that the application needs, such as a service or the managers.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run. `risks` lists all risks of that cluster.
#include <map>
#include <span>
#include <vector>

#include "planner/analysis/availability/risks.hpp"

namespace planner::availability {

/// Maps each risk to the share of the year for which it takes a part down.
using Costs = std::map<RiskIndex, double>;

/// These costs depend on the nodes that Swarm chooses, so only a few apply at once. For example, a single task may be
/// on any of four nodes, but only one of those nodes can take it down.
struct ChosenCosts {
  Costs costs;
  /// For one part, at most this many entries of `costs` apply at each level: this many nodes, this many zones, and so
  /// on. It is 1 for the single task above.
  int places = 0;
  int parts = 1;  // This many equivalent parts have these costs, and are placed independently.
};

struct SingleCosts {
  Costs certain;                    // These costs apply wherever Swarm puts the tasks.
  std::vector<ChosenCosts> chosen;  // These costs come on top of `certain`, and depend on the placement.
};

struct SingleFailures {
  SingleCosts stops;        // These outages last until the failed machine or domain is back.
  SingleCosts pauses;       // These outages last until a restart or a failover has ended.
  bool fails_over = false;  // Some pause is a failover whose length is estimated with kFailoverSeconds.
};

/// Returns the costs of single failures for the part, which represents `alike` equivalent parts. `risks_of_part` lists
/// the risks that can affect the part; pass risks.of(part).
SingleFailures single_failures_of(const model::Cluster& cluster, const application::Application& application,
                                  const Risks& risks, const application::Part& part,
                                  std::span<const RiskIndex> risks_of_part, int alike);

/// Adds the costs of other parts, `more`, to `failures`. A failure that takes several parts down counts once.
void merge(SingleFailures& failures, const SingleFailures& more);

/// Returns the total share of the year that is downtime, from both stops and pauses. It includes `share_of_several`,
/// the share that the caller has computed for two or more simultaneous failures. The result is an upper bound for every
/// placement, and is exact if nothing depends on the placement.
double share_of(const SingleFailures& failures, const Risks& risks, double share_of_several);

}  // namespace planner::availability
