#pragma once
// Proposes a distribution of managers that survives the loss of any one domain. Does not consider cost.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/quorum/quorum.hpp"

namespace planner::quorum {

/// Moves the manager role from one node to another: promote first, then demote. Without `manager` and `from` it only
/// promotes, without `to` it only demotes.
struct ManagerMove {
  std::string manager;   // host name
  std::string from, to;  // ids of domains
};

/// A layout is safe if it survives the loss of any one domain of the level: every domain has at most (n − 1) / 2 of n
/// managers, rounded down. The fields after `fatal` are set only if the domains of the level are disjoint and contain
/// all managers.
struct Cure {
  std::string level;
  std::vector<std::string> fatal;  // ids of the single domains that stop the quorum
  bool impossible = false;         // fewer than three domains: no distribution can, see cure.cpp
  int add_in_third = 0;            // two domains, both with managers: the fewest managers in one more
                                   // domain that make it safe, nothing else changed (0: not asked)
  /// If impossible: a safe layout with fewer managers than `add_in_third` leads to. It has the largest such odd number,
  /// but at most seven, the most that Docker recommends. A new domain gets the smallest safe number, the existing ones
  /// share the rest evenly. Domain → managers; a new domain has the id "". Empty if no smaller layout is safe.
  std::vector<std::pair<std::string, int>> fewer;
  /// If possible: the present number of managers (reduced by one if even, but at least three), spread as evenly as
  /// possible with the fewest moves. Domain → managers, in topology order, without domains that get none.
  std::vector<std::pair<std::string, int>> balanced;
  int balanced_spare = 0;          // managers that may still fail after the loss of the worst domain in this layout
  std::vector<ManagerMove> moves;  // steps to `balanced`; managers leave the fullest places first
};

/// Returns nullopt if no single domain of the level is fatal. Ignores edges.
std::optional<Cure> cure_for(const model::Topology& topology, const Quorum& quorum, std::string_view level);

/// Returns the outermost of group, region, zone with more than one domain, or nullopt. Ignores edges.
std::optional<model::Level> outermost_level(const model::Topology& topology);

}  // namespace planner::quorum
