#pragma once
// What round trips make of a change, a join and an election, as engines do it. Without the time of disks.
#include <optional>
#include <span>

namespace planner::links {

struct ChangeTimes {
  double best_ms = 0;                 // one change by round trips alone; most take little more
  double slow_ms = 0;                 // one change that waits for a heartbeat
  std::optional<double> in_a_row_ms;  // the median of many in a row is below it; nullopt: they pile up
  double update_ms = 0;               // `docker service update --detach` by round trips alone
};

/// `commit_ms`: the round trip from the leader to its nearest majority. `to_leader_ms`: that from the manager that is
/// asked.
ChangeTimes change_times(double commit_ms, double to_leader_ms);

struct Seconds {
  double least = 0, most = 0;
};

/// From `swarm init` until all managers are Ready, if they join one after another. `to_first_ms`: the round trip of
/// each to the first, itself included. Returns nullopt if one may never be Ready.
std::optional<Seconds> time_to_form(std::span<const double> to_first_ms);

/// From the loss of the leader until the next change, if one election decides. `longest_ms`: the longest round trip
/// between managers. Returns nullopt if the new leader's changes may pile up.
std::optional<Seconds> time_to_elect(double longest_ms);

}  // namespace planner::links
