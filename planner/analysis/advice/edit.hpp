#pragma once
// Describes a change that swarmplan recommends, such as a constraint, a new node or a move to shared storage. It refers
// to services, nodes and volumes, and not to files. The search for fixes tests a change on a copy of the Cluster, which
// is the parsed input with its nodes and services. The edits of the user's files are derived from it later.
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/advice/replacement.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::advice {

struct ServiceEdit {
  std::vector<model::Text> dropped = {};  // These placement constraints are removed.
  std::vector<std::string> added = {};    // These placement constraints are added.
  std::string spread = {};                // If not empty, the tasks are spread over this node label.
  /// The edit sets max_replicas_per_node to 1.
  bool one_per_node = false;
  bool restarts = false;  // The edit removes max_attempts, and sets the restart condition to any.
  /// The edit declares that the service runs once, so that the application does not depend on it. Where the service
  /// cannot be made a Swarm job, as in a running Swarm, it is declared optional instead.
  bool job = false;
  /// The analysis assumes that the tasks run on these nodes after the edit. The list changes no setting, and is used
  /// only if the input shows running tasks.
  std::optional<std::vector<std::string>> runs_on = {};
  /// The edit sets `replicas` to 2.
  bool second_replica = false;
  bool stop_first = false;  // An update stops the old task before it starts the new one.
  bool rollback_stops_first = false;
};

/// The label key=value is added to the nodes with these host names.
struct NodeLabel {
  std::string key, value;
  std::vector<std::string> nodes;
  /// The label marks the node with a service's data. `nodes` is a guess unless the input shows the running task.
  bool for_data = false;
  /// The label's value is the zone of the nodes, which the user has given in a table of nodes or in the host names.
  bool of_zone = false;
};

struct NewNode {
  std::string name;
  /// The pool (a template for identical nodes) gives the node its place (such as a zone), role, size and labels.
  model::Pool pool;
  std::vector<model::DomainIndex> domains;  // The node joins these user-declared failure domains, such as a provider.
};

/// Lists the data that moves to storage which all nodes share. Every service that mounts the data gets the new
/// location.
struct Sharing {
  /// The shared storage is mounted at this path on every node, such as "/mnt/shared".
  std::string root = {};
  /// Maps the name of each volume to its new folder, whose path includes `root`: "db" to "/mnt/shared/db".
  std::map<std::string, std::string> volumes = {};
  /// Maps the host path of each bind mount to its new folder. None of the paths lies inside another.
  std::map<std::string, std::string> paths = {};
};

/// Replaces a service with a recipe, which is a tested stack file for a replicated version of that service.
struct RecipeUse {
  /// The replacement names the service and the recipe.
  Replacement replacement;
  /// The recipe is written to this folder. The path is relative to the TOML spec if that lists the compose files, and
  /// otherwise to the working directory.
  std::string folder;
};

/// An edit can combine any of these fields. It refers to nodes by their host names, because adding nodes changes the
/// indices.
struct Edit {
  std::map<std::size_t, ServiceEdit> services = {};  // The keys are indices into Cluster::services.
  std::vector<NewNode> nodes = {};
  std::vector<NodeLabel> labels = {};
  /// A new network link connects each pair of places (regions or zones).
  std::vector<std::pair<model::PlaceIndex, model::PlaceIndex>> links = {};
  /// The key is the index in Cluster::quorums of a replicated store, such as etcd. The value says where each of its
  /// members outside the stack runs after the edit, by the id of a place or by a host name.
  std::map<std::size_t, std::vector<std::string>> members = {};
  bool active_managers = false;  // The managers get the availability `active`, so that they run tasks.

  // `edited` ignores the following fields, whose effect shows only when the edited files are read again.
  Sharing sharing = {};
  std::vector<RecipeUse> recipes = {};
  /// A managed database outside the Swarm replaces the service that is named here.
  std::optional<Replacement> managed = {};
  /// The service with this index in Cluster::services runs Traefik 3 with the Swarm flags of Traefik 2. The edit gives
  /// it --providers.swarm.
  std::optional<std::size_t> swarm_provider = {};
  /// Swarm's dispatcher heartbeat is set to this many seconds.
  std::optional<double> heartbeat = {};
};

/// Returns true if the edit adds at least one node and changes nothing else.
bool only_adds_nodes(const Edit& edit);

/// Returns true if the edit requires no change from the user.
bool is_empty(const Edit& edit);

/// Returns true if the nodes are equal in every property that the failure analysis uses.
bool is_same_node(const NewNode& a, const NewNode& b);

/// Adds what `more` changes to `edit`. A node label that both have is set once. Where both set a single value, such as
/// a service's `spread` or the `heartbeat`, `more` wins.
void merge(Edit& edit, const Edit& more);

/// Returns the cluster as swarmplan reads it once the user has made the change.
model::Cluster edited(model::Cluster cluster, const Edit& edit);

/// Returns the index in ComposeSource::files of the stack or compose file that defines the service, or 0 if none does.
int file_of(const model::Cluster& cluster, const model::Service& service);

}  // namespace planner::advice
