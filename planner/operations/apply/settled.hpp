// Says whether the Swarm is at rest, so that a step may begin, or has ended.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/operations/apply/evaluation.hpp"

namespace planner::apply {

/// Says what may differ from a Swarm in which every node is ready and every service has all its tasks.
struct Expectation {
  /// The nodes with these IDs may be down.
  std::set<std::string> down = {};
  /// The nodes with these IDs are drained for a while. They may be down, and tasks may wait for them.
  std::set<std::string> away = {};
  /// These services may lack tasks: see dispensable_services.
  std::set<std::string> dispensable = {};
  /// So many tasks of each service ran before the step. As many must run after it.
  std::map<std::string, int> had = {};
};

/// Returns the services that the user has declared optional, and those that run once.
std::set<std::string> dispensable_services(const Evaluation& evaluation);

/// Returns what differs from the expectation, apart from what the user has allowed.
std::vector<Problem> find_unsettled(const Present& present, const Terms& terms, const Expectation& expected);

/// Returns a problem for each of these services that still has a task on one of the nodes.
std::vector<Problem> find_leftovers(const Present& present, const std::set<std::string>& node_ids,
                                    const std::set<std::string>& services);

/// Shows whether the Swarm is getting somewhere by itself.
struct Pace {
  bool is_moving = false;  // A task is starting, or an update is under way.
  int replaced = 0;        // The updates that are under way have brought up so many tasks.
  int delay_s = 0;         // The longest that one of them waits between two tasks.
};

Pace pace_of(const Present& present);

}  // namespace planner::apply
