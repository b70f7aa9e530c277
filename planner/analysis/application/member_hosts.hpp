#pragma once
// Builds the numbered list of hosts (nodes and external servers) of an Application, and counts the hosts that a failure
// takes. Sets of failed hosts are HostRuns, which are sorted ranges of host indices. A part is one thing that the
// application needs, such as a service, and its members are its tasks or servers. A place is a rack, a zone, a region
// or a group of regions.
//
// `cluster` is the parsed input, and `topology` is its list of nodes, places and failure domains. `application` is the
// model that is built from it, with all parts and hosts.
#include <map>
#include <span>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// Returns the host that stands for a node. Both have the same number.
inline HostIndex host_of(model::NodeIndex node) { return HostIndex(node.value()); }

/// Adds a host for each node and for each machine that an autoscaled pool has at its minimum size. A pool with a
/// minimum of 0 gets one placeholder host that is not a machine.
void add_machines(const model::Topology& topology, Application& application);

/// Adds an external host in `place`. `machine` is true for a single server, which can fail by itself, and false for a
/// managed service, which fails only with its place.
HostIndex add_host(model::PlaceIndex place, bool machine, Application& application);

/// Returns the zones inside a group or a region. For a zone, a rack or a place without children, it returns `place`.
std::vector<model::PlaceIndex> zones_in(const model::Topology& topology, model::PlaceIndex place);

/// Records which hosts and places belong to which failure domains. All hosts must have been added.
void index_domains(const model::Cluster& cluster, Application& application);

/// Adds `host`, whose index must be greater than all indices in `runs`.
void append(HostRuns& runs, HostIndex host);

/// Returns the hosts that are in `a` or in `b`.
HostRuns united(const HostRuns& a, const HostRuns& b);

/// Returns whether `host` lies in one of the runs.
bool contains(const HostRuns& runs, HostIndex host);

/// Returns how many of `hosts`, which must be sorted, lie in `runs`.
int count_in(std::span<const HostIndex> hosts, const HostRuns& runs);

/// Counts the lost and the remaining hosts of the sets in Application::sets. It caches the counts of large sets,
/// because many parts share them.
class LostHosts {
 public:
  /// `runs` has the lost hosts. Both arguments must outlive this object.
  LostHosts(const Application& application, const HostRuns& runs) : application_(application), runs_(runs) {}

  const HostRuns& runs() const { return runs_; }
  /// Returns how many hosts of the set are lost.
  int lost_of(SetIndex set) const;
  /// Returns how many hosts of the set are not lost.
  int left_of(SetIndex set) const { return static_cast<int>(application_.sets[set].size()) - lost_of(set); }

 private:
  const Application& application_;
  const HostRuns& runs_;
  mutable std::map<SetIndex, int> known_;
};

/// Returns for each failure domain an upper bound of the number of the part's members in it.
IndexedVector<model::DomainIndex, int> most_in_domains(const Application& application, const Part& part);

/// Returns each host that may hold members of the part, with an upper bound of their number. The list is sorted.
std::vector<std::pair<HostIndex, int>> most_on_hosts(const Application& application, const Part& part);

/// Returns every non-empty list of hosts to which the part refers: where its members may run, restart or find free
/// capacity, its storage servers, and PartUncertainties::unsure. For this part, hosts that are in the same lists are
/// interchangeable, apart from their role as managers. A list may occur twice.
std::vector<const std::vector<HostIndex>*> hosts_of(const Application& application, const Part& part);

}  // namespace planner::application
