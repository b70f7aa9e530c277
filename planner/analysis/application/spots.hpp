#pragma once
// Numbers the spots of a layout, and counts those that a loss takes.
#include <map>
#include <span>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

inline SpotIndex spot_of(model::NodeIndex node) { return SpotIndex(node.value()); }

/// Adds the nodes and the machines of autoscaled pools. Such a pool has its minimum; for a minimum of 0 it has one
/// spot that is not a machine.
void add_machines(const model::Topology& topology, Application& application);

/// Adds a spot outside the layout.
SpotIndex add_spot(model::PlaceIndex place, bool machine, Application& application);

/// The zones inside a group or a region; a zone or a rack itself.
std::vector<model::PlaceIndex> zones_in(const model::Topology& topology, model::PlaceIndex place);

/// Fills in which spots and places belong to which domains, once all spots are there.
void index_domains(const model::Cluster& cluster, Application& application);

/// `spot` must be behind all of `runs`.
void append(SpotRuns& runs, SpotIndex spot);

SpotRuns united(const SpotRuns& a, const SpotRuns& b);

bool contains(const SpotRuns& runs, SpotIndex spot);

/// How many of `spots`, which are sorted, lie in `runs`.
int count_in(std::span<const SpotIndex> spots, const SpotRuns& runs);

/// Lost spots, with the number that each large set has among them. Many parts share such a set.
class LostSpots {
 public:
  /// Keeps the references.
  LostSpots(const Application& application, const SpotRuns& runs) : application_(application), runs_(runs) {}

  const SpotRuns& runs() const { return runs_; }
  int lost_of(SetIndex set) const;
  int left_of(SetIndex set) const { return static_cast<int>(application_.sets[set].size()) - lost_of(set); }

 private:
  const Application& application_;
  const SpotRuns& runs_;
  mutable std::map<SetIndex, int> known_;
};

/// By domain: an upper bound of the members that its loss takes.
IndexedVector<model::DomainIndex, int> most_in_domains(const Application& application, const Part& part);

/// Each spot that may hold members, with an upper bound of their number; sorted.
std::vector<std::pair<SpotIndex, int>> most_on_spots(const Application& application, const Part& part);

/// The sets and lists of spots that can decide what a loss does to the part, apart from those of the managers. Spots
/// that are in the same ones are interchangeable. Some may be listed twice.
std::vector<const std::vector<SpotIndex>*> spots_of(const Application& application, const Part& part);

}  // namespace planner::application
