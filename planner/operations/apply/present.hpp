// The running Swarm at one moment, as `labels`, `migrate` and `maintain` see it with --apply.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/input/live/node_room.hpp"
#include "planner/input/live/read_swarm.hpp"

namespace planner::apply {

struct Present {
  live::Swarm swarm;
  /// Maps each ID and each host name to an index into its nodes.
  std::map<std::string, std::size_t> node_index;

  /// Takes an ID or a host name. Of several nodes with one name, it means one that is ready, or else a manager.
  const live::Node* find_node(const std::string& name) const;
  bool is_ready(const std::string& node_id) const;
};

/// Returns nullopt if an answer is not what a manager gives.
std::optional<Present> read_present(const live::SwarmAnswers& answers);

inline bool can_vote(const live::Node& node) { return node.manager && node.manager->reachability == "reachable"; }

/// The tasks of one service, whatever their spec.
struct TaskCount {
  int wanted = 0;
  int up = 0;       // These run on a ready node, or have finished as they should.
  int pending = 0;  // These wait for a node.
  int lost = 0;     // Swarm has given up these slots.
  int outdated = 0;
};

TaskCount count_tasks(const Present& present, const live::RunningService& service);

/// Returns true if the task runs on a ready node, and is meant to go on.
bool is_up(const Present& present, const live::Task& task);

/// Returns true if the task has a container on its node, or is about to get one.
bool occupies_node(const Present& present, const live::Task& task);

/// What `docker info` says on one machine.
struct EngineState {
  std::string membership;  // "inactive", "pending", "active", "locked" or "error"
  bool is_manager = false;
  std::string node_id, host_name, version;
};

/// Reads the output of `docker info --format '{{json .}}'`. Returns nullopt if the engine has not answered.
std::optional<EngineState> read_engine_state(const std::string& output);

}  // namespace planner::apply
