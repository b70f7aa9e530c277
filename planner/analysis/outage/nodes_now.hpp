#pragma once
// Tells which nodes of a running Swarm are lost, and which tasks really run. A task on a node that is down keeps the
// state Running, because only its node could report another. So such a task does not count as running, whatever
// `docker service ls` says, and it shows where the service has left its data.
// Source: https://github.com/moby/moby/issues/45922
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/live/task_slots.hpp"

namespace planner::outage {

/// Returns true if the node is down, and its machine has not joined again as a new node.
bool is_lost(const live::Node& node);

/// Returns true if `node` would take a task of the service once the node is up and active.
bool would_run(const live::RunningService& service, live::Node node);

/// Indexes the nodes of a dump, which must outlive this object.
class NodesNow {
 public:
  struct Node {
    const live::Node* dumped;
    std::string name;
  };

  explicit NodesNow(const live::Swarm& dump);

  const std::vector<const Node*>& lost() const { return lost_; }
  /// Returns null if the dump lacks the node of the task.
  const Node* node_of(const live::Task& task) const;
  bool runs(const live::Task& task) const;
  bool is_being_updated(const live::Slot& slot) const;
  /// Returns true if the dump has no states of nodes, and the task suggests that its node is down.
  bool is_silent(const live::Task& task) const;
  /// Returns the seconds since the node of the task was lost, or 0 if the dump does not show them.
  std::int64_t age_of_loss(const live::Task& task) const;

 private:
  void add_ages_of_losses(const std::vector<const live::Task*>& tasks);

  const live::Swarm& dump_;
  std::map<std::string_view, Node> nodes_;  // The keys here and below are node ids.
  std::vector<const Node*> lost_;
  std::set<std::string_view> busy_;  // These nodes have a running task.
  std::map<std::string_view, std::int64_t> ages_of_losses_;
};

}  // namespace planner::outage
