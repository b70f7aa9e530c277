#pragma once
// How much of the year the parts are down because one domain or one machine fails.
#include <map>
#include <span>
#include <vector>

#include "planner/analysis/availability/risks.hpp"

namespace planner::availability {

/// By risk, the share of the year that it costs a part.
using Costs = std::map<RiskIndex, double>;

/// Costs of which only a few apply at once, because they depend on where the members are.
struct ChosenCosts {
  Costs costs;
  int places = 0;  // of the risks of one level, at most so many apply
  int parts = 1;   // that are alike, and placed independently
};

struct SingleCosts {
  Costs certain;  // wherever Swarm puts the tasks
  std::vector<ChosenCosts> chosen;
};

struct SingleFailures {
  SingleCosts stops;        // until what has failed is back
  SingleCosts pauses;       // until a restart or a failover has ended
  bool fails_over = false;  // some pause is counted with kFailoverSeconds
};

/// `risks_of_part` as from Risks::of. The part stands for `alike` parts to which every loss does the same.
SingleFailures single_failures_of(const model::Cluster& cluster, const application::Application& application,
                                  const Risks& risks, const application::Part& part,
                                  std::span<const RiskIndex> risks_of_part, int alike);

/// Adds those of other parts. What one failure does to several parts counts once.
void merge(SingleFailures& failures, const SingleFailures& more);

/// An upper bound for every placement. It is exact if nothing depends on the placement.
double share_of(const SingleFailures& failures, const Risks& risks, double share_of_several);

}  // namespace planner::availability
