#pragma once
// Groups the machines that are interchangeable for the order of role changes.
#include <cstddef>
#include <span>
#include <vector>

#include "planner/analysis/roles/exposure.hpp"

namespace planner::roles {

/// In the order in which a demotion prefers them.
enum class WantedRole { leaving, spare, wanted };

struct Alike {
  std::vector<int> domains;  // only those that decide whether a state is exposed
  WantedRole wanted_role = WantedRole::spare;
  bool leader = false;                // the group has no other machine
  std::vector<std::size_t> machines;  // those that are managers now come first, then in the given order
  int managers = 0;                   // how many are managers now, without lost ones
};

/// Leaves out machines that cannot be managers. Two machines are alike if they have the same wanted role and differ
/// only in domains that the standard accepts, or that lie inside another one that it does not: no rack is fatal without
/// its zone.
std::vector<Alike> group_alike(std::span<const Machine> machines, const Standard& standard);

}  // namespace planner::roles
