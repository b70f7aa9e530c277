#pragma once
// Nodes, services, tasks and networks of a running Swarm, and the names of its secrets and configs, as `docker …
// inspect` and `swarmplan snapshot` print them. A dump may have nodes only, or only what Docker's tables show of them.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/base/text/source_range.hpp"
#include "planner/input/live/dump_files.hpp"

namespace planner::live {

struct DumpedLabel {
  std::string key;
  std::string value;
  text::SourceRange where;  // of the key
};

/// By kind, sorted; of resources with a name for each unit, the number of units.
using GenericResources = std::vector<std::pair<std::string, std::int64_t>>;

/// A member of the Raft group.
struct DumpedManager {
  bool leader = false;
  std::string reachability;  // "reachable", "unreachable", "unknown"; empty if the dump does not say it
  std::string endpoint{};    // where the other managers call it, "10.0.0.1:2377"; empty: unknown
  std::string successor{};   // id of the node that joined from the same machine later; then this entry has no vote
};

/// The command whose output has a node, the most complete first. From `node_ls` on, nodes have no labels, address,
/// platform or resources; from `info` on no state, and the nodes need not be all.
enum class NodeSource { inspect, node_ls, info, service_ps };

struct DumpedNode {
  std::string id;
  std::string hostname;
  std::string role;                               // "manager" or "worker"; this and the next two are empty if missing
  std::string availability;                       // "active", "pause", "drain"
  std::string state;                              // "ready", "down", "unknown", "disconnected"
  std::string address;                            // the node's address, as seen by the managers
  std::string engine;                             // "28.5.1"
  std::string os, arch;                           // "linux", "x86_64"
  std::optional<DumpedManager> manager;           // nullopt: no member of the Raft group
  std::optional<std::int64_t> nano_cpus, memory;  // bytes
  GenericResources generic;
  std::vector<std::pair<std::string, std::string>> engine_labels;  // sorted
  std::int64_t changed = 0;         // when the node last changed, as its state does; seconds since 1970; 0: unknown
  std::vector<DumpedLabel> labels;  // of the node (Spec.Labels), in the order of the file
  text::SourceRange where;          // of its host name
  std::int64_t created = 0;         // when it joined, as `changed`
  bool awaits_new_leader = false;   // its status says that it is unknown because the leader changed
  NodeSource source = NodeSource::inspect;
  std::int64_t version = 0;  // Version.Index, which grows with every change; 0: unknown
};

struct DumpedPlatform {
  std::string os, arch;
};

/// A service as it runs, and what only the Swarm knows of it. Its networks are ids, and its image has a digest if the
/// client resolved it. Environment and labels are sorted, and lack the labels that the client adds. A snapshot may have
/// the names of variables and options without their values. It always has `reserve`, `limit` and the three policies.
struct DumpedService : model::Service {
  std::string id;
  std::vector<DumpedPlatform> platforms;  // of the image; empty: any
  std::string update_state;  // "updating", "paused", "completed", "rollback_paused" …; empty: never updated
  std::string update_message;
  std::int64_t update_started = 0;        // seconds since 1970; 0: unknown
  bool limits_swap = false;               // has SwapBytes or MemorySwappiness
  std::int64_t version = 0, changed = 0;  // as those of a node
  std::int64_t created = 0;               // as `changed`
};

struct DumpedTask {
  std::string id;
  std::string service;  // id
  std::string node;     // id; empty: none yet
  int slot = 0;         // 0 for a global service
  std::string state;    // "running", "pending", "rejected" …
  std::string desired;  // "running", "shutdown" …
  std::string why;      // the engine's error, else its message
  std::string image{};
  std::int64_t created = 0;               // seconds since 1970; 0: unknown
  std::int64_t age = -1;                  // in a table: for how many seconds it has had its state; -1: unknown
  std::int64_t version = 0, changed = 0;  // as those of a node
  std::int64_t started = 0;               // when it got its state, as `created`
  std::int64_t forced = 0;                // the updates with --force before it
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

struct DumpedNetwork {
  std::string id;
  std::string name;
  bool ingress = false;
  std::vector<std::string> subnets;
  bool encrypted = false;
  bool overlay = true;   // false for a network of one engine, such as a bridge
  bool has_mtu = false;  // it was created with an MTU of its own
  text::SourceRange where{};
  std::vector<std::string> peers{};  // addresses of the nodes that are on it
};

/// A secret or config.
struct DumpedObject {
  std::string id;
  std::string name;
};

struct Dump {
  std::string file;               // as the user named it
  std::vector<DumpedNode> nodes;  // each once
  std::vector<DumpedService> services;
  std::vector<DumpedTask> tasks;
  std::vector<DumpedTask> left_out_tasks;  // rows that show too little of their service; `service` is its name
  std::vector<DumpedNetwork> networks;
  std::vector<DumpedObject> secrets, configs;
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
};

/// Above 0 if the first description of a node, a service or a task is the newer one; 0 if nothing in them tells.
template <class Object>
std::int64_t newer_by(const Object& a, const Object& b) {
  if (a.version > 0 && b.version > 0) return a.version - b.version;
  return a.changed > 0 && b.changed > 0 ? a.changed - b.changed : 0;
}

/// The remarks, and then what is not shown.
std::vector<std::string> limits_of(const Dump& dump);

inline bool lacks_leader(const Dump& dump) { return dump.no_leader && !dump.no_leader->over; }

/// A manager whose machine has joined again as another node. It counts in the majority, and never votes again.
inline bool is_replaced(const DumpedNode& node) { return node.manager && !node.manager->successor.empty(); }

/// A node that was promoted and has not joined the Raft group.
inline bool awaits_promotion(const DumpedNode& node) { return node.role == "manager" && !node.manager; }

/// The host name, else the id.
inline const std::string& name_of(const DumpedNode& node) { return node.hostname.empty() ? node.id : node.hostname; }

/// A manager that cannot vote, or a worker that runs no tasks.
inline bool is_down(const DumpedNode& node) {
  if (is_replaced(node)) return true;
  if (node.manager && !node.manager->reachability.empty()) return node.manager->reachability == "unreachable";
  return node.state == "down" || node.state == "disconnected";
}

/// The value of a node label, or of "engine.labels.NAME"; empty if the node lacks it, as in Swarm.
std::string_view label_of(const DumpedNode& node, std::string_view key);

}  // namespace planner::live
