// The state of a running Swarm, as a deploy reads it from the Engine API.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/service.hpp"
#include "planner/operations/deploy/spec_json.hpp"

namespace planner::deploy {

/// The spec of a service, whether it runs or is requested.
struct ServiceSpec {
  SharedSpec json, comparable;
  model::Service service;
  std::vector<yaml::YamlField> volumes;  // the definitions of those that it mounts

  const std::string& name() const { return service.name; }
  const std::string& stack() const { return service.stack; }
};

ServiceSpec service_spec_of(Spec json, const NetworkNames& networks);

struct Task {
  std::string id, node;
  std::int64_t slot = 0;
  std::string state, desired, error;
  std::string created;       // A later task has a greater text.
  std::int64_t changed = 0;  // in seconds since 1970
  SharedSpec json;           // its task template
  /// The task has the present settings of its service, and belongs to the present run of a job.
  bool is_current = false;
  bool has_current_placement = false;

  bool has_ended() const { return state == "failed" || state == "rejected" || state == "complete"; }
  /// Returns true if the task runs, or is going to.
  bool is_live() const;
  /// Returns true if it was started on its node.
  bool has_run() const;
};

struct RunningService : ServiceSpec {
  std::string id;
  std::int64_t version = 0, changed = 0;
  SharedSpec previous;    // null without a previous spec
  SharedSpec task_ports;  // The tasks have the ports in this order, which an update that only reorders them leaves.
  std::string update_state, update_message;
  std::vector<model::PortMapping> published;  // also the ports that Swarm has chosen
  std::vector<Task> tasks;                    // The newest comes first.

  bool is_rolling() const { return update_state == "updating" || update_state == "rollback_started"; }
  /// Returns true if Swarm leaves a task alone that has ended with exit code 0.
  bool may_end() const { return service.is_job() || service.restart_condition().value_or("any") != "any"; }
  bool is_paused() const { return update_state.ends_with("paused"); }
};

struct Node {
  std::string id, name;
  docker::NodeAttributes attributes;
  bool takes_tasks = false;
  bool is_public = false;  // The other nodes reach it by a public address.
};

using Nodes = std::vector<const Node*>;

/// A network, a secret or a config.
struct Object {
  std::string kind, name;
  SharedSpec json;  // the spec of a secret or config, or all of a network
  std::string id = {};
  std::int64_t version = 0;

  /// Returns the kind and the name for the output, which often ends up in the log of a CI job.
  std::string shown() const;
};

/// The kind and the name of an object.
using ObjectKey = std::pair<std::string, std::string>;

struct Swarm {
  std::string id, manager;  // `manager` is the host name of the one that has answered.
  std::int64_t clock = 0;   // of that manager, in seconds since 1970
  std::string api_version;
  std::vector<Node> nodes;  // sorted by name
  std::map<std::string, RunningService> services;
  std::map<ObjectKey, Object> objects;
  NetworkNames networks;
  /// Services use networks with these IDs, which the list of networks omits, as it does for the host's.
  std::set<std::string> unlisted_networks;

  const RunningService* find_service(const std::string& name) const;
  const Node* find_node(const std::string& node_id) const;
};

/// The bodies of the engine's answers. An empty text stands for a list that was not read.
struct SwarmAnswers {
  std::string info, nodes, services, tasks, networks, secrets, configs;
  std::vector<std::string> single_networks;
  std::string api_version;
};

/// Returns nullopt if an answer is not what an engine gives.
std::optional<Swarm> read_swarm(const SwarmAnswers& answers);

/// Returns the nodes that meet the constraints of the service, whether or not they take tasks now.
Nodes fitting_nodes(const Swarm& swarm, const model::Service& service);
Nodes usable_nodes(Nodes nodes);

/// Returns true if the task still runs, on a node that can say when it has stopped.
bool is_seen_running(const Task& task, const Swarm& swarm);

/// Returns "a", "a or b" and so on.
std::string names_of(const Nodes& nodes);

}  // namespace planner::deploy
