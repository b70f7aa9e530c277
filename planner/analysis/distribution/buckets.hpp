#pragma once
// Converts a cluster into the input of the search that places a quorum's members, and translates the results back. The
// search works on buckets: a bucket is the set of nodes of one zone that share all failure domains, and `Counts` gives
// the number of members in each bucket. The level of a failure domain is its kind, such as zone or region, and a pool
// is a set of identical nodes. `needs` is always the number of members that must be up.
//
// `cluster` is the parsed input. Its `topology`, or layout, lists the nodes, their places (regions, zones and racks)
// and the failure domains. A Problem holds the buckets, the quorum sizes to try and the losses to survive.
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/distribution/distribution.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::distribution {

/// This zone id names the new site, a hypothetical extra zone (see add_new_site). No real place can have the same id.
constexpr std::string_view kNewSite = "new site";

/// BucketPlace gives the place and the nodes that a bucket stands for.
struct BucketPlace {
  model::PlaceIndex place{};            // The place is the nodes' rack, or their zone if they are in no rack.
  std::vector<model::NodeIndex> nodes;  // The list is empty if the bucket has only autoscaled or unlisted machines.
};

/// BucketedLayout pairs a search problem with the tables that map its indices back to the cluster. The problem's domain
/// indices refer to Topology::domains, and its level indices to Topology::levels.
struct BucketedLayout {
  /// At first the problem has no quorum sizes to try, and every bucket is empty and can take kMostMembers (63) members.
  Problem problem;
  std::vector<BucketPlace> places;                 // Each bucket has an entry, except that of the new site.
  std::vector<std::string> zones;                  // `zones` maps each zone index to the zone's id.
  IndexedVector<model::NodeIndex, int> bucket_of;  // A node that is in no bucket has -1.
  /// Maps a place to its bucket for machines that the layout does not list. The keys are the places that were passed to
  /// buckets_of as `outside`.
  std::map<model::PlaceIndex, int> bucket_outside;
};

/// Makes buckets for the nodes of the `usable` pools, including the future nodes of autoscaled ones. Each place in
/// `outside` also gets a bucket, for machines that the layout does not list, such as an etcd member outside the Swarm.
BucketedLayout buckets_of(const model::Cluster& cluster, const std::function<bool(const model::Pool&)>& usable,
                          std::span<const model::PlaceIndex> outside = {});

/// Converts a survival goal of the user, such as surviving the loss of any one zone, into the form that the search
/// takes.
Goal goal_of(const model::Topology& topology, const model::SurvivalGoal& stated);

/// Records an existing member in `bucket`. A member that is not `up` counts only in the total of its zone.
void add_member(BucketedLayout& bucketed, int bucket, bool up);

/// Appends a bucket for a hypothetical site that shares no domain with the others and reaches each of them directly.
/// Its capacity starts at 0. Its round trips and failure rates are unknown, so the goals that need them are dropped.
void add_new_site(BucketedLayout& bucketed, const model::Topology& topology);

/// ByZone lists zone ids with their numbers of members, in the order of the ids. Empty zones are left out.
using ByZone = std::vector<std::pair<std::string, int>>;
/// Sums `counts` for each zone.
ByZone by_zone(const BucketedLayout& bucketed, const Counts& counts);
/// Returns the existing members of each zone, including those that are down.
ByZone by_zone_today(const BucketedLayout& bucketed);

/// Returns the domains whose loss leaves fewer than `needs` members that reach each other, in topology order.
std::vector<model::DomainIndex> fatal_domains(const BucketedLayout& bucketed, const model::Topology& topology,
                                              const Counts& counts, int needs);

/// Tolerance says which losses a placement survives at one level. That level is rack, zone, region or group of regions.
struct Tolerance {
  int level = 0;   // The index refers to Topology::levels.
  int losses = 0;  // This many domains of the level may fail at once. The count stops at two.
  /// This many more members may fail after the worst single loss. The value is negative if that loss stops the quorum.
  int spare = 0;
};

/// Returns a Tolerance for each of those four levels that the layout has.
std::vector<Tolerance> tolerances_of(const BucketedLayout& bucketed, const model::Topology& topology,
                                     const Counts& counts, int needs);

/// Records in Problem::kept which losses today's members survive, so that the search prefers placements that do no
/// worse. Returns false if there are too many pairs of domains to check whether each pair's loss splits the network.
bool record_current_tolerances(BucketedLayout& bucketed, const model::Cluster& cluster, int needs);

/// Returns the number of members that are up today in each bucket.
Counts counts_today(const BucketedLayout& bucketed);

}  // namespace planner::distribution
