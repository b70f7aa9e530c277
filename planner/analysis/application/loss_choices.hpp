#pragma once
// Lists the domains or machines among which a loss chooses, with how much each takes from a part.
#include <cstdint>
#include <functional>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

struct Choice {
  std::vector<Losable> among;  // heaviest first
  int count = 0;               // at least 1, and at most all
  bool machines = false;
};

/// One for each level of `any` that the layout has. Of the machines that do not matter to the part it lists only as
/// many as are chosen. The loss comes on top of `before`.
std::vector<Choice> list_choices(const Application& application, const model::Topology& topology, const Part& part,
                                 const AnyLoss& any, const HostLoss& before);

/// Keeps only `choice.count` of the machines that are interchangeable for the part after `before`. With `joint` they
/// must also be in the same domains.
void drop_alike(const Application& application, const Part& part, const HostLoss& before, bool joint, Choice& choice);

/// Calls `visit` for each way to choose, until it returns false. Returns false if the steps run out first; a way takes
/// a step for each of its domains.
bool for_each_way(const std::vector<Choice>& choices, std::int64_t steps,
                  const std::function<bool(const std::vector<Losable>&)>& visit);

/// Whether some such loss, on top of `before`, leaves places that do not reach each other.
Parting parting_of(const Application& application, const model::Topology& topology, const AnyLoss& any,
                   const HostLoss& before);

}  // namespace planner::application
