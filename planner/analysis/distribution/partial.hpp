#pragma once
// Holds the state of the branch-and-bound search that places a quorum's members, and computes its lower bounds. The
// search gives members to one bucket after another, where a bucket is a set of nodes of one zone that share all failure
// domains. A `position` says that the first `position` buckets of the constructor's `order` are decided. A completion
// is any way to put the remaining members into the remaining buckets. The level of a failure domain is its kind, such
// as zone or region.
//
// The Problem lists the buckets, today's members (those that the quorum has before the search) and the goals (losses
// that the quorum must survive). A Size gives the number of members and how many must be up. A Score ranks a placement,
// first by its missed goals, and smaller is better. Score::spread measures evenness: it lists the number of members in
// each group of regions, each region and each zone.
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "planner/analysis/distribution/distribution.hpp"
#include "planner/analysis/distribution/even_spread.hpp"

namespace planner::distribution {

class PartialDistribution {
 public:
  /// `order` lists the bucket indices in the order in which the search decides them, with the buckets of each zone next
  /// to each other. Both arguments must outlive this object.
  PartialDistribution(const Problem& problem, const std::vector<int>& order);

  /// Sets the size of the quorum to place. No member may have been placed yet.
  void aim_at(Size size) { size_ = size; }

  /// Puts `count` members into an empty bucket.
  void put(int bucket, int count);
  /// Reverts the last call of `put`.
  void undo();

  /// Returns a score that no completion can beat. The score is exact once all members are placed, apart from the spread
  /// and from the goals that only the callback Problem::missed can check.
  Score bound(std::size_t position);

  /// Returns the most even spread of any completion. `bound` leaves Score::spread empty, because it seldom decides.
  std::vector<int> best_spread(std::size_t position);

  /// Returns the names of the missed goals. All members must be placed, and `bound` must have been called.
  std::vector<std::string> missed_goals();

  /// Returns how many of the remaining members must be new, because the zones of the remaining buckets have too few of
  /// today's members to keep.
  int additions(std::size_t position) const;

  /// Returns the work that the bounds have cost so far, which counts against the step limit of the search.
  std::int64_t steps() const { return steps_; }
  /// Returns how many members remain to be placed.
  int left() const { return size_.members - placed_; }
  /// Returns the number of members placed in each bucket.
  const Counts& counts() const { return counts_; }

 private:
  /// A layer is a set of domains of one level that share no bucket.
  struct Layer {
    int level = 0;
    std::vector<int> domain_of_bucket;  // A bucket outside the layer has -1.
    std::vector<int> open_from;         // Entry i counts the domains with a bucket at position i or later.
    std::size_t uncovered_end = 0;      // From this position on, every bucket is in a domain of the layer.
    std::vector<int> used = {};         // These domains have members.
  };

  void add_layers();
  int tolerated() const { return size_.members - size_.needs; }
  /// Returns a lower bound on the number of the layer's domains whose loss alone stops the quorum.
  int least_fatal(const Layer& layer, std::size_t position) const;
  /// Returns the fewest members that the `count` fullest domains of the layer can hold in a completion.
  int least_heaviest(const Layer& layer, std::size_t position, int count);
  /// Returns how many of the placed members the losses that `goal` names can take down at worst.
  int worst_loss_so_far(const Goal& goal);
  /// Returns true if every completion is certain to miss `goal`.
  bool misses(const Goal& goal, std::size_t position);
  /// Returns true if every completion is certain to miss `kept`, a goal that today's members meet.
  bool is_worse(const Goal& kept, std::size_t position);
  /// Returns the most members that one side of the network partition can have in a completion.
  int best_side(const Partition& partition);
  /// Returns how many of today's members a completion could still keep in their zones.
  int today_from(std::size_t position) const;
  /// Returns a lower bound on the Raft commit latency with the slowest leader.
  double least_commit_ms();

  const Problem& problem_;
  const std::vector<int>& order_;
  std::vector<Layer> layers_;
  std::vector<std::vector<std::size_t>> layers_of_level_;
  std::vector<std::size_t> domain_end_;  // `domain_end_` maps each domain to the position after its last bucket.
  std::vector<int> zone_now_from_;       // Entry i counts today's members in the zones with a bucket at i or later.
  std::vector<int> bucket_now_from_;     // Entry i counts the members that are up in the buckets from i on.
  std::vector<int> with_data_from_;      // Entry i sums Bucket::with_data over the buckets from i on.
  EvenSpread even_;
  int today_ = 0;  // `today_` counts all of today's members, including those in zones without a bucket.

  Size size_;
  int placed_ = 0;
  Counts counts_;
  std::vector<int> in_zone_, in_domain_;  // Both count the placed members, per zone and per domain.
  std::vector<int> taken_;                // `taken_` lists the buckets with members, in the order of `put`.
  /// So far, this many of today's members stay in their zone, in their bucket, and on a node with data.
  int kept_in_zones_ = 0, kept_in_buckets_ = 0, kept_holders_ = 0;

  std::int64_t steps_ = 0;
  /// weights_ is scratch space. parted_levels_ lists the levels at which a partition leaves no side with a quorum.
  std::vector<int> weights_, parted_levels_;
  std::vector<std::pair<double, int>> nearest_;  // least_commit_ms uses this list as scratch space.
};

}  // namespace planner::distribution
