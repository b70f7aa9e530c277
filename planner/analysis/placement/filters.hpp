#pragma once
// Decides which nodes can take a task of a service, and explains in the engine's words why others cannot.
#include <array>
#include <string>

#include "planner/analysis/placement/state.hpp"

namespace planner::placement {

/// Specs have no plugins, so every node passes that filter. Like the engine, it counts the failures of each filter
/// since a node last passed, and builds the explanation from these counts.
class Filters {
 public:
  Filters(const State& state, ServiceIndex service) : state_(state), service_(service) {}

  bool pass(NodeIndex node);

  /// Counts all nodes as failed, for a pinned service whose node is one of so many that take no new tasks. Returns
  /// false and counts nothing if the reasons depend on more than that.
  bool fail_everywhere(NodeIndex pinned_to, int unavailable);

  /// "insufficient resources on 2 nodes; 1 node not available for new tasks"; the most frequent first.
  std::string explain() const;

 private:
  using Filter = docker::Filter;
  static constexpr auto kFilters = static_cast<std::size_t>(Filter::none);
  Filter first_failed(NodeIndex node) const;
  int& failures_of(Filter filter) { return failures_[static_cast<std::size_t>(filter)]; }

  const State& state_;
  ServiceIndex service_;
  std::array<int, kFilters> failures_{};
};

}  // namespace planner::placement
