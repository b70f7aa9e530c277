#pragma once
// Numbers the hosts of a layout, and counts those that a loss takes.
#include <map>
#include <span>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

inline HostIndex host_of(model::NodeIndex node) { return HostIndex(node.value()); }

/// Adds the nodes and the machines of autoscaled pools. Such a pool has its minimum; for a minimum of 0 it has one
/// host that is not a machine.
void add_machines(const model::Topology& topology, Application& application);

/// Adds a host outside the layout.
HostIndex add_host(model::PlaceIndex place, bool machine, Application& application);

/// The zones inside a group or a region; a zone or a rack itself.
std::vector<model::PlaceIndex> zones_in(const model::Topology& topology, model::PlaceIndex place);

/// Fills in which hosts and places belong to which domains, once all hosts are there.
void index_domains(const model::Cluster& cluster, Application& application);

/// `host` must be behind all of `runs`.
void append(HostRuns& runs, HostIndex host);

HostRuns united(const HostRuns& a, const HostRuns& b);

bool contains(const HostRuns& runs, HostIndex host);

/// How many of `hosts`, which are sorted, lie in `runs`.
int count_in(std::span<const HostIndex> hosts, const HostRuns& runs);

/// Lost hosts, with the number that each large set has among them. Many parts share such a set.
class LostHosts {
 public:
  /// Keeps the references.
  LostHosts(const Application& application, const HostRuns& runs) : application_(application), runs_(runs) {}

  const HostRuns& runs() const { return runs_; }
  int lost_of(SetIndex set) const;
  int left_of(SetIndex set) const { return static_cast<int>(application_.sets[set].size()) - lost_of(set); }

 private:
  const Application& application_;
  const HostRuns& runs_;
  mutable std::map<SetIndex, int> known_;
};

/// By domain: an upper bound of the members that its loss takes.
IndexedVector<model::DomainIndex, int> most_in_domains(const Application& application, const Part& part);

/// Each host that may hold members, with an upper bound of their number; sorted.
std::vector<std::pair<HostIndex, int>> most_on_hosts(const Application& application, const Part& part);

/// The sets and lists of hosts that can decide what a loss does to the part, apart from those of the managers. Hosts
/// that are in the same ones are interchangeable. Some may be listed twice.
std::vector<const std::vector<HostIndex>*> hosts_of(const Application& application, const Part& part);

}  // namespace planner::application
