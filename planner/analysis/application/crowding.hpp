#pragma once
// Works out on how many of a service's eligible nodes the tasks of other services can use up the capacity that it
// needs. The failure analysis uses this bound to decide whether a new task is certain to find a node, wherever Swarm
// has placed the other tasks. The analysis calls a node a host.
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/service.hpp"

namespace planner::application {

/// Maps each resource to the amount that one task reserves: "cpus" (in nano-CPUs), "memory" (in bytes), generic
/// resources, and 1 of each host-mode port, with a key such as ":2379/tcp".
using Needs = std::map<std::string, std::int64_t>;

/// Returns what one task of the service reserves.
Needs needs_of(const model::Service& service);

/// Returns a port that the service publishes in host mode, such as "2379/tcp", or "" if it has none. Two tasks with the
/// same such port cannot share a node.
std::string host_port_of(const Needs& needs);
inline std::string host_port_of(const model::Service& service) { return host_port_of(needs_of(service)); }

/// Returns how many tasks with these needs fit on an empty node of the pool (a set of identical nodes), up to `most`.
int tasks_that_fit(const Needs& needs, const model::Pool& pool, int most);

/// A demand describes the tasks of one service that reserves resources or host ports.
struct Demand {
  SetIndex hosts{};  // This entry of Application::sets lists the eligible hosts.
  Needs needs;
  bool global = false;
  /// A replicated service has this many replicas.
  int tasks = 0;
  int limit = 0;  // The service's own settings allow this many tasks on one node.
  /// A node gets at most this many tasks if Swarm can spread them evenly: 2 for five replicas on three nodes. If other
  /// nodes are full, it may get more, up to `limit`.
  int even = 0;

  friend auto operator<=>(const Demand&, const Demand&) = default;
};

class Crowding {
 public:
  /// `topology` lists the nodes and their sizes. `application` is the analysis's model of the same Swarm, to whose sets
  /// of hosts this object adds. Both must outlive this object. `demands` describes the competing services.
  Crowding(const model::Topology& topology, Application& application, const std::vector<Demand>& demands);

  /// Returns the hosts on which a task of `demand` may fit (FreeCapacity::open), and how many of them other tasks can
  /// fill (FreeCapacity::full). Returns nullopt if each host can hold all tasks that may come to it. `demand` must be
  /// one of those given to the constructor.
  std::optional<FreeCapacity> free_capacity_of(const Demand& demand);

 private:
  /// A consumer stands for all services with the same demand. Each of their tasks takes `need` of one resource.
  struct Consumer {
    const Demand* demand = nullptr;
    int services = 0;
    std::size_t number = 0;  // The demand has this position in `demands_`.
    std::int64_t need = 0;
  };
  /// The hosts of one kind have the same size and are eligible for the same services.
  struct HostKind {
    const model::Pool* pool = nullptr;
    std::vector<HostIndex> hosts = {};
    std::map<std::string_view, std::vector<Consumer>> consumers = {};  // The key is the name of a resource.
    bool fits_all = false;                                             // All tasks fit, wherever Swarm puts them.
  };
  /// Records for each demand the most that its tasks can contribute to filling hosts.
  class Shares;
  /// Says whether other tasks fill a host always, possibly or never.
  struct Pressure;

  /// Returns true if one host of the kind can hold `tasks` tasks of every service at once.
  static bool fits(const HostKind& host_kind, int Demand::*tasks);
  /// Finds whether other tasks can leave such a host too full for `own`, and records their contributions in `shares`.
  static Pressure pressure_on(const HostKind& host_kind, const Demand& own, Shares& shares);
  /// Rounds the needs up to fixed fractions of the smallest eligible host, so that similar demands share one result.
  Demand rounded_up(const Demand& demand);
  std::optional<FreeCapacity> find_free_capacity(const Demand& demand);
  /// Returns the set of all hosts of the kinds, which are indices into `host_kinds_`.
  SetIndex set_of(const std::vector<std::size_t>& kinds);

  Application& application_;
  std::map<Demand, int> demands_;  // Counts the services that have each demand.
  std::vector<HostKind> host_kinds_;
  /// Maps each set of hosts to the kinds in it, as indices into `host_kinds_`.
  std::map<SetIndex, std::vector<std::size_t>> kinds_in_;
  std::set<SetIndex> rounded_;  // These host sets have so many different demands that the needs are rounded up.
  /// Caches the smallest amount of each resource that a host of such a set has.
  std::map<std::pair<SetIndex, std::string>, std::int64_t> smallest_;
  /// Caches the results of find_free_capacity.
  std::map<Demand, std::optional<FreeCapacity>> known_;
  std::map<std::vector<std::size_t>, SetIndex> sets_;  // Caches the results of set_of.
  bool all_even_ = true;                               // No node ever turns a task away when the stack is deployed.
};

}  // namespace planner::application
