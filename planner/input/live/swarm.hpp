#pragma once
// The model of a running Swarm. read_swarm.hpp makes it from the answers of a manager, and read_dump.hpp from a
// snapshot or from what Docker's commands have printed. That may have nodes only, or only what Docker's tables show.
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/docker/node_filters.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/text/source_range.hpp"
#include "planner/input/live/dump_files.hpp"
#include "planner/input/live/task.hpp"

namespace planner::live {

struct Label {
  std::string key;
  std::string value;
  text::SourceRange where;  // of the key
};

/// By kind, sorted; of resources with a name for each unit, the number of units.
using GenericResources = std::vector<std::pair<std::string, std::int64_t>>;

/// A member of the Raft group.
struct RaftMember {
  bool leader = false;
  std::string reachability;  // "reachable", "unreachable", "unknown"; empty if the dump does not say it
  std::string endpoint{};    // where the other managers call it, "10.0.0.1:2377"; empty: unknown
  std::string successor{};   // id of the node that joined from the same machine later; then this entry has no vote
};

/// The command whose output has a node, the most complete first. From `node_ls` on, nodes have no labels, address,
/// platform or resources; from `info` on no state, and the nodes need not be all.
enum class NodeSource { inspect, node_ls, info, service_ps };

struct Node {
  std::string id;
  std::string hostname;
  std::string role;                               // "manager" or "worker"; this and the next two are empty if missing
  std::string availability;                       // "active", "pause", "drain"
  std::string state;                              // "ready", "down", "unknown", "disconnected"
  std::string address;                            // the node's address, as seen by the managers
  std::string engine;                             // "28.5.1"
  std::string os, arch;                           // "linux", "x86_64"
  std::optional<RaftMember> manager;              // nullopt: no member of the Raft group
  std::optional<std::int64_t> nano_cpus, memory;  // bytes
  GenericResources generic;
  std::vector<std::pair<std::string, std::string>> engine_labels;  // sorted
  std::int64_t changed = 0;         // when the node last changed, as its state does; seconds since 1970; 0: unknown
  std::vector<Label> labels;        // of the node (Spec.Labels), in the order of the file
  text::SourceRange where;          // of its host name
  std::int64_t created = 0;         // when it joined, as `changed`
  bool awaits_new_leader = false;   // its status says that it is unknown because the leader changed
  NodeSource source = NodeSource::inspect;
  std::int64_t version = 0;  // Version.Index, which grows with every change; 0: unknown
  // A snapshot lacks these, so only read_swarm sets them.
  SharedSpec json{};  // the spec, which an update of the node replaces as a whole
  std::optional<std::vector<docker::Plugin>> plugins{};
};

using Nodes = std::vector<const Node*>;

/// The spec of a service, whether it runs or is requested. Environment and labels are sorted, and lack the labels that
/// the client adds. It always has `reserve`, `limit` and the three policies.
struct ServiceSpec : model::Service {
  std::vector<docker::Platform> platforms;  // of the image; empty: any
  // parse_specs sets the rest, which takes too much time and memory for a report on thousands of services.
  SharedSpec json, comparable;
  std::vector<yaml::YamlField> volume_definitions;  // of the volumes that it mounts
};

/// Its networks are ids, and its image has a digest if the client resolved it. A snapshot may have the names of
/// variables and options without their values.
struct RunningService : ServiceSpec {
  std::string id;
  std::string spec_text;     // the JSON of its spec; empty if only a table shows the service
  std::string update_state;  // "updating", "paused", "completed", "rollback_paused" …; empty: never updated
  std::string update_message;
  std::int64_t update_started = 0;        // seconds since 1970; 0: unknown
  std::int64_t version = 0, changed = 0;  // as those of a node
  std::int64_t created = 0;               // as `changed`
  std::int64_t iteration = 0;             // the present run of a job
  std::vector<Task> tasks;                // The newest comes first.

  // Only read_swarm sets the rest.
  SharedSpec previous;    // null without a previous spec
  SharedSpec task_ports;  // The tasks have the ports in this order, which an update that only reorders them leaves.
  std::vector<model::PortMapping> published;  // also the ports that Swarm has chosen

  bool is_rolling() const { return update_state == "updating" || update_state == "rollback_started"; }
  bool is_paused() const { return update_state.ends_with("paused"); }
  /// Returns true if Swarm leaves a task alone that has ended with exit code 0.
  bool may_end() const { return is_job() || restart_condition().value_or("any") != "any"; }
};

/// A row of `docker service ls`, or what a list of tasks shows of a service with slots that Swarm has given up.
struct ReplicaCount {
  std::string service;  // name
  int running = 0, wanted = 0;
  text::SourceRange where{};
  std::string image{};
  bool global = false;  // `wanted` is then the number of nodes that may run it
};

struct KnownManager {
  std::string name, endpoint;  // one of them may be empty
};

/// Docker has said that the Swarm has no leader.
struct NoLeader {
  text::SourceRange where{};
  bool only_deadline = false;  // it only gave up waiting for one
  bool over = false;           // a later part of the text is from a Swarm with a leader
  std::string seen_on{};       // host name or address of the engine that `docker info` describes; empty without it
  std::string address{};       // of that engine, if it is a manager
  std::vector<KnownManager> managers{};  // as that engine remembers them, else from an earlier list of nodes
};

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

struct Network : Object {
  bool ingress = false;
  std::vector<std::string> subnets;
  bool encrypted = false;
  bool overlay = true;    // false for a bridge, for example
  bool is_local = false;  // only one engine has it
  bool has_mtu = false;   // it was created with an MTU of its own
  text::SourceRange where{};
  std::vector<std::string> peers{};  // addresses of the nodes that are on it
};

struct Swarm {
  std::string file;               // as the user named it
  std::vector<Node> nodes;        // each once
  std::vector<RunningService> services;
  /// The input lacks the services of these tasks. A reader puts all tasks here, until assign_tasks moves them.
  std::deque<Task> other_tasks;
  std::vector<Task> left_out_tasks;  // rows that show too little of their service; `service` is its name
  std::vector<Network> networks;
  std::map<ObjectKey, Object> objects;  // the secrets and configs
  NetworkNames network_names;
  std::vector<yaml::YamlField> volumes;     // that services mount, each once, defined as in a stack file
  std::vector<std::string> address_pools;   // of the Swarm, CIDR; empty: unknown
  std::optional<int> mask, data_path_port;  // as given at init; nullopt: unknown
  std::string swarm_id;                     // The text is empty if the dump does not show it.
  bool autolock = false;
  bool heartbeat_rounded = false;      // `heartbeat` is the longest that the text of `docker info` can mean
  std::optional<double> heartbeat;     // period in seconds; nullopt: unknown
  std::int64_t certificates = 0;       // how long those of nodes are valid, in seconds; 0: unknown
  std::int64_t authority_until = 0;    // when the certificate of the Swarm's authority expires, seconds since 1970
  std::int64_t latest = 0;             // the latest moment in the dump: it was made then or later; 0: unknown
  std::vector<ReplicaCount> counts;    // of services whose tasks do not say as much
  std::vector<DumpFile> files;         // at least one
  std::vector<std::string> remarks;    // on filtered lists and on nodes that are described twice, in whole sentences
  std::vector<std::string> not_shown;  // what the forms of the input cannot show, in whole sentences
  std::vector<std::string> earlier_leaders;  // other nodes that lead in earlier lists of the same text
  std::optional<NoLeader> no_leader;         // unless it is over, the rest of the dump is outdated or empty
  /// The host name and the newest version of the API of the manager that has answered. Both are empty in a snapshot.
  std::string manager, api_version;

  const RunningService* find_service(std::string_view name) const;
  const Node* find_node(std::string_view node_id) const;
  /// Finds a secret, a config, or a network that is not local.
  const Object* find_object(const ObjectKey& key) const;
};

/// Returns the tasks of all services, and then the others.
std::vector<const Task*> all_tasks(const Swarm& swarm);

/// Returns the ids of the networks that services use and `networks` lacks. The engine does not list that of the host.
std::set<std::string> unlisted_networks(const Swarm& swarm);

/// Returns "a", "a or b" and so on.
std::string names_of(const Nodes& nodes);

/// Above 0 if the first description of a node, a service or a task is the newer one; 0 if nothing in them tells.
template <class Object>
std::int64_t newer_by(const Object& a, const Object& b) {
  if (a.version > 0 && b.version > 0) return a.version - b.version;
  return a.changed > 0 && b.changed > 0 ? a.changed - b.changed : 0;
}

/// The remarks, and then what is not shown.
std::vector<std::string> limits_of(const Swarm& dump);

inline bool lacks_leader(const Swarm& dump) { return dump.no_leader && !dump.no_leader->over; }

/// A manager whose machine has joined again as another node. It counts in the majority, and never votes again.
inline bool is_replaced(const Node& node) { return node.manager && !node.manager->successor.empty(); }

/// A node that was promoted and has not joined the Raft group.
inline bool awaits_promotion(const Node& node) { return node.role == "manager" && !node.manager; }

/// The host name, else the id.
inline const std::string& name_of(const Node& node) { return node.hostname.empty() ? node.id : node.hostname; }

/// A manager that cannot vote, or a worker that runs no tasks.
inline bool is_down(const Node& node) {
  if (is_replaced(node)) return true;
  if (node.manager && !node.manager->reachability.empty()) return node.manager->reachability == "unreachable";
  return node.state == "down" || node.state == "disconnected";
}

/// Returns true if the node's agent answers the managers.
inline bool is_ready(const Node& node) { return node.state.empty() ? !is_down(node) : node.state == "ready"; }

/// Returns true if the node is Ready and Active, as far as the input shows that. A manager needs no vote for it.
inline bool takes_tasks(const Node& node) {
  return is_ready(node) && !is_replaced(node) && (node.availability.empty() || node.availability == "active");
}

/// Returns true if the task runs on this node of it, and is meant to go on.
inline bool is_up(const Task& task, const Node& node) { return task.is_running() && task.is_live() && is_ready(node); }

/// Returns true if the task has a container on this node of it, or is about to get one.
inline bool occupies(const Task& task, const Node& node) {
  return task.is_placed() || ((task.phase() == TaskPhase::starting || task.is_running()) && is_ready(node));
}

/// Returns true if the task still runs, on a node that can say when it has stopped.
bool is_seen_running(const Task& task, const Swarm& swarm);

/// Returns what constraints can ask of the node.
docker::NodeAttributes attributes_of(const Node& node);

/// The value of a node label, or of "engine.labels.NAME"; empty if the node lacks it, as in Swarm.
std::string_view label_of(const Node& node, std::string_view key);

}  // namespace planner::live
