#pragma once
// Enumerates the concrete losses that match a pattern such as "any two zones and one node" (an AnyLoss). The failure
// analysis uses them to find the worst loss for a part, that is, for one thing that the application needs, such as a
// service or the managers. In all functions, `before` has the hosts that are already lost.
//
// `application` lists all parts and the hosts on which they may run. `topology` lists the Swarm's nodes and their
// failure domains, such as zones. A Losable names one machine or one failure domain.
#include <cstdint>
#include <functional>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

/// A choice stands for the loss of any `count` of the candidates of one level, such as any two zones.
struct Choice {
  /// The candidates are sorted by how many tasks or servers their loss can take from the part, the most first.
  std::vector<Losable> among;
  int count = 0;  // The count is at least 1 and at most the number of candidates.
  /// The candidates are single machines, not failure domains.
  bool machines = false;
};

/// Returns a choice for each level of `any`, such as "zone" or "node", that the topology has. Machines whose loss does
/// not affect the part are listed only so that `count` can be reached: at most two of them for "any two nodes".
std::vector<Choice> list_choices(const Application& application, const model::Topology& topology, const Part& part,
                                 const AnyLoss& any, const HostLoss& before);

/// Shrinks the search by keeping only `choice.count` of each set of machines that are interchangeable for the part.
/// `joint` says that the choice is combined with others; machines must then also share their failure domains.
void drop_alike(const Application& application, const Part& part, const HostLoss& before, bool joint, Choice& choice);

/// Calls `visit` for each combination of candidates from all choices, until `visit` returns false. Each combination
/// uses up one of `steps` for each candidate in it. Returns false if the steps run out first.
bool for_each_combination(const std::vector<Choice>& choices, std::int64_t steps,
                          const std::function<bool(const std::vector<Losable>&)>& visit);

/// Returns whether some loss that matches `any`, on top of `before`, partitions the network, so that some surviving
/// hosts cannot reach each other: `never`, `sometimes`, or `too_many_to_try` if there are too many such losses to
/// check.
Partitioning partitioning_of(const Application& application, const model::Topology& topology, const AnyLoss& any,
                             const HostLoss& before);

}  // namespace planner::application
