#pragma once
// The layout as a graph: a tree of places with pools and nodes, and failure
// domains and links across the tree. All parts are vectors, and relations are
// typed indices into them. planner::layout builds it, and edit_topology.hpp changes single nodes.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/text/index.hpp"
#include "planner/base/text/source_range.hpp"

namespace planner::model {

using PlaceIndex = Index<struct Place>;
using PoolIndex = Index<struct Pool>;
using NodeIndex = Index<struct Node>;
using DomainIndex = Index<struct FailureDomain>;

enum class Level { group, region, zone, rack, node };
enum class Role { manager, loadbalancer, worker, service };
enum class Availability { active, pause, drain };

std::string_view name_of(Level level);                // "group"
std::string_view name_of(Role role);                  // "manager"
std::string_view name_of(Availability availability);  // "active"

/// Sorted by key, keys unique.
using Labels = std::vector<std::pair<std::string, std::string>>;

/// Degrees.
struct Coordinates {
  double lat = 0;
  double lon = 0;
};

/// A group, region, zone or rack. Places are in depth-first order, siblings as declared, so that the nodes and pools
/// below a place are contiguous.
struct Place {
  std::string id;    // "us.west.az-1"
  std::string name;  // "az-1"
  Level level = Level::zone;
  std::optional<PlaceIndex> parent;
  std::vector<PlaceIndex> children;
  bool edge = false;             // inside an edge region: not in the Swarm, forwards no traffic
  std::vector<PlaceIndex> home;  // of an edge region, in failover order
  std::optional<Coordinates> location;
  std::string endpoint;    // a managed load balancer, by name or address; may be empty
  NodeIndex first_node{};  // nodes of this place and all below
  int node_count = 0;      // without autoscaled pools
  PoolIndex first_pool{};
  int pool_count = 0;
  text::SourceRange where;  // first header or key that declares it or something inside it
  std::string subnet = {};  // of the addresses of its nodes, CIDR; may be empty
};

struct Scaling {
  int min = 0;
  std::optional<int> max;
};

/// Nodes declared together: `workers = 10`, or one named machine.
struct Pool {
  PlaceIndex place{};  // zone or rack
  Role role = Role::worker;
  Availability availability = Availability::active;
  bool is_drained_by_default = false;  // The spec does not ask for it: these are managers, and there are workers.
  bool in_swarm = true;                // false on edges and in decentralized plans
  int count = 0;
  std::optional<Scaling> scaling;      // autoscaled: no host names and no Node; never managers
  std::string match;                   // a CIDR of node addresses or engine.labels.K=V; only for autoscaled pools
  std::optional<double> cpus;          // nullopt: unlimited
  std::optional<std::int64_t> memory;  // bytes
  std::string arch;                    // as the user wrote it (amd64, arm64); empty: any
  std::string os = "linux";            // or windows
  std::vector<std::pair<std::string, std::int64_t>> generic;
  Labels labels;       // the user's own, merged from defaults, places and pool; without level labels
  std::string engine;  // "28.5"; empty: not stated
  int weight = 1;      // of a load balancer: its share of the region's clients, compared with the others
  std::optional<std::int64_t> requests;  // a second, that each node carries; nullopt: not stated
  bool down = false;  // of a running Swarm: its nodes are down now; managers then still count in the majority
  NodeIndex first_node{};
  int node_count = 0;  // 0 for an autoscaled pool, else count
  text::SourceRange where;
  std::optional<Labels> engine_labels = {};  // nullopt: unknown, as in a spec
  std::string instance_type = {};            // the provider's name for the kind of machine; may be empty
  std::string name = {};                     // stands for the role in its host names; may be empty
};

struct Node {
  std::string id;  // the host name
  PoolIndex pool{};
  std::string address;             // for other nodes; may be empty
  std::string public_address;      // for clients; may be empty
  std::string second_public = {};  // the same of the other IP family
};

/// A set of nodes that can fail together: every group, region, zone, rack, and every declared domain.
struct FailureDomain {
  std::string id;                   // "us.west", "hetzner", "provider.hetzner"
  std::string level;                // "group" … "rack", "domain", or the declared kind
  std::optional<PlaceIndex> place;  // nullopt for a declared domain
  std::vector<NodeIndex> nodes;     // sorted; only of a declared domain (a place has its run of nodes)
  std::vector<PoolIndex> pools;     // autoscaled pools in it; only of a declared domain
  text::SourceRange where;
  std::vector<PlaceIndex> whole_places = {};  // places that a declared domain contains completely; sorted
  std::optional<double> p = {};               // unavailability, 0 … 1; nullopt: not stated, never fails
  double failures_per_year = 0;               // 0: the spec gives no mtbf
};

struct Topology {
  IndexedVector<PlaceIndex, Place> places;
  IndexedVector<PoolIndex, Pool> pools;
  IndexedVector<NodeIndex, Node> nodes;
  IndexedVector<DomainIndex, FailureDomain> domains;  // places in place order, then declared domains by level and id
  std::vector<std::string> levels;  // those present: group region zone rack, declared kinds by name, node
  bool as_labelled = false;         // nodes have the labels of their pool and no others, as in a running Swarm
  bool labels_unknown = false;      // the input does not show the labels of the nodes, as in `docker node ls`
};

/// Nodes and pools of a place and all below it, and nodes of a pool.
inline IndexRange<NodeIndex> nodes_of(const Place& place) { return {place.first_node, place.node_count}; }
inline IndexRange<NodeIndex> nodes_of(const Pool& pool) { return {pool.first_node, pool.node_count}; }
inline IndexRange<PoolIndex> pools_of(const Place& place) { return {place.first_pool, place.pool_count}; }

/// Number of nodes by role, including the initial count of autoscaled pools.
struct RoleCounts {
  int manager = 0;
  int loadbalancer = 0;
  int worker = 0;
  int service = 0;

  int total() const { return manager + loadbalancer + worker + service; }
};

void add(RoleCounts& counts, Role role, int count);

Role role_of(const Topology& topology, NodeIndex node);
PlaceIndex place_of(const Topology& topology, NodeIndex node);  // zone or rack

/// The nearest place of that level at or above `place`; nullopt if there is none.
std::optional<PlaceIndex> ancestor(const Topology& topology, PlaceIndex place, Level level);

/// True if the place is one of `places`, or inside one.
bool lies_in(const Topology& topology, PlaceIndex place, const std::vector<PlaceIndex>& places);

/// All managers, which are the Raft members, in node order. Includes drained ones.
std::vector<NodeIndex> managers_of(const Topology& topology);

std::vector<std::string> place_ids(const Topology& topology, const std::vector<PlaceIndex>& places);

/// Those that can vote now: all, unless this is a running Swarm.
std::vector<NodeIndex> managers_up(const Topology& topology);

/// The others.
std::vector<NodeIndex> managers_down(const Topology& topology);

/// Sorted node indices of any domain.
std::vector<NodeIndex> nodes_of(const Topology& topology, const FailureDomain& domain);

RoleCounts count_roles(const Topology& topology);
RoleCounts count_roles(const Topology& topology, const FailureDomain& domain);

/// Number of places of a level.
int count_places(const Topology& topology, Level level);

// Private routing as in the spec: links between places, and measured round-trip times.

/// What a link does to packets, apart from its round trip. Only rehearsals use it.
struct LinkQuality {
  double loss = 0;       // share of the packets in each direction, 0 … 1
  double jitter_ms = 0;  // a round trip takes up to this much longer
  double mbit = 0;       // a second, in each direction; 0: no limit

  bool operator==(const LinkQuality&) const = default;
};

/// Connects two places, neither inside the other, in the order of the spec. A link to a group connects each of its
/// regions with the other end, and fails as a whole.
struct Link {
  PlaceIndex from{};
  PlaceIndex to{};
  std::optional<double> rtt_ms;
  std::optional<int> mtu;   // bytes
  std::optional<double> p;  // unavailability, 0 … 1; nullopt: never fails
  text::SourceRange where;
  LinkQuality quality = {};
};

/// One cell of [latency]. Applies to everything inside the two places that has no more specific cell.
struct MeasuredRtt {
  PlaceIndex from{};
  PlaceIndex to{};
  double ms = 0;
};

/// Returns true if the layout has a load balancer, as a node or as an endpoint.
bool has_load_balancer(const Topology& topology);

}  // namespace planner::model
