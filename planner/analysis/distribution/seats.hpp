#pragma once
// A layout as the input of the search: its seats, partitions, round trips and survival goals.
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/distribution/distribution.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::distribution {

/// The key of the additional site where members are listed by zone. No place of a spec can have this id.
constexpr std::string_view kNewSite = "new site";

/// What a seat stands for.
struct SeatPlace {
  model::PlaceIndex place{};            // a zone or rack
  std::vector<model::NodeIndex> nodes;  // empty if it has only an autoscaled pool
};

/// The domains of the problem have the numbers of Topology::domains, and its levels those of Topology::levels.
struct Seating {
  Problem problem;                               // without sizes; every seat can hold kMostMembers, and holds none
  std::vector<SeatPlace> places;                 // by seat; the new site has none
  std::vector<std::string> zones;                // ids
  IndexedVector<model::NodeIndex, int> seat_of;  // -1: the node is in none
  std::map<model::PlaceIndex, int> seat_outside;
};

/// Seats for the nodes of the pools that are `usable`, and for such pools that scale by themselves; and one in
/// each of `outside`, for machines that the layout does not list.
Seating seats_of(const model::Cluster& cluster, const std::function<bool(const model::Pool&)>& usable,
                 std::span<const model::PlaceIndex> outside = {});

Goal goal_of(const model::Topology& topology, const model::SurvivalGoal& stated);

void add_member(Seating& seating, int seat, bool up);

/// Adds a last seat, as yet without room, that shares no domain with the others and reaches each of them directly.
/// Nothing is known about its round trips and failure rates, so the goals on these are dropped.
void add_new_site(Seating& seating, const model::Topology& topology);

/// Members by zone, in the order of the names, without empty zones.
using ByZone = std::vector<std::pair<std::string, int>>;
ByZone by_zone(const Seating& seating, const Counts& counts);
ByZone by_zone_today(const Seating& seating);

/// The domains whose loss leaves no connected side with `needs` of these members, in the order of the topology.
std::vector<model::DomainIndex> fatal_domains(const Seating& seating, const model::Topology& topology,
                                              const Counts& counts, int needs);

/// What members survive at one of the levels group, region, zone and rack.
struct Tolerance {
  int level = 0;
  int losses = 0;  // at once, counted up to two
  int spare = 0;   // members that may fail after the worst single loss; negative if that stops them
};

/// One for each such level of the layout.
std::vector<Tolerance> tolerances_of(const Seating& seating, const model::Topology& topology, const Counts& counts,
                                     int needs);

/// Sets Problem::kept. Returns false if there are too many pairs of domains to try each against the links.
bool keep_tolerances(Seating& seating, const model::Cluster& cluster, int needs);

/// By seat, the members that are up today.
Counts counts_today(const Seating& seating);

}  // namespace planner::distribution
