#pragma once
// Searches for the best distribution of a quorum's members over the nodes. The same search serves the Swarm's managers
// and replicated systems such as etcd. A failure domain is a set of nodes that can fail together, and its level is its
// kind, such as rack, zone, region or group (of regions). Zones, domains and levels are plain indices here.
#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace planner::distribution {

/// A bucket stands for the nodes of one zone that are in the same failure domains. Such nodes are interchangeable, so
/// the search only decides how many members each bucket gets.
struct Bucket {
  int zone = 0;              // Zones are numbered in the order of their names.
  int now = 0;               // This many members are up in the bucket today.
  int most = 0;              // The bucket can take at most this many members.
  std::vector<int> domains;  // The bucket lies in these domains. The list is sorted.
  /// These numbers identify the bucket's group of regions, its region and its zone. Without a region, the zone's number
  /// stands in for it; without a group, the region's does. They serve to compute Score::spread, whereas `domains`
  /// decides which losses hit the bucket.
  std::array<int, 3> places = {};
  int with_data = 0;  // This many of the `now` members run on nodes that hold application data.
};

/// A quorum of this size has `members` members, of which `needs` must be up.
struct Size {
  int members = 0;
  int needs = 0;
};

/// A goal demands that the quorum survives the loss of some domains and some single nodes, all at once.
struct Goal {
  std::vector<std::pair<int, int>> losses;  // Each pair gives a level, and how many of its domains fail.
  int nodes = 0;                            // This many single nodes fail in addition.
  std::string name = {};
};

/// Partition describes how the loss of one domain, or of two domains of one level, splits the rest of the network into
/// sides that cannot reach each other.
struct Partition {
  static constexpr int kLost = -1;       // The bucket is down.
  static constexpr int kEverySide = -2;  // The bucket reaches every side.
  int domain = 0;                        // This domain is lost.
  int sides = 0;                         // The network splits into this many sides.
  std::vector<int> side_of_bucket;       // Each bucket has the index of its side, kLost or kEverySide.
  int second = -1;                       // This domain is lost too; -1 means that only one is lost.
};

/// Counts gives the number of members in each bucket, in the order of Problem::buckets.
using Counts = std::vector<int>;

/// Problem holds the input of the search.
struct Problem {
  std::vector<Bucket> buckets;  // The buckets are sorted by zone.
  std::vector<int> zone_now;    // `zone_now` counts today's members in each zone, including those that are down.
  std::vector<int> level_of;    // `level_of` maps each domain to its level.
  std::vector<Size> sizes;      // The search tries these sizes. They ascend, and none exceeds kMostMembers.
  std::vector<Goal> goals = {};
  std::vector<Partition> partitions = {};  // The loss of a single domain causes each of these partitions.
  /// These goals record what today's members survive at each level, such as "any two zones". The result should survive
  /// as much, but `goals` rank higher.
  std::vector<Goal> kept = {};
  /// The loss of two domains of one level causes each of these partitions. They are listed only for the levels at which
  /// today's members survive at least two losses.
  std::vector<Partition> double_partitions = {};
  /// ms[a][b] is the round trip between zones a and b in milliseconds. The table is empty if the times are unknown.
  std::vector<std::vector<double>> ms = {};
  std::optional<double> commit_goal_ms = {};  // A Raft commit should take at most this long. The goal needs `ms`.
  /// If set, this callback counts all goals that a distribution misses, including those in `goals`. Its result replaces
  /// the search's own count in Score::missed. It is needed when the search cannot evaluate some of the goals itself.
  std::function<int(const Counts&)> missed{};
  std::int64_t missed_steps = 0;  // One call of `missed` costs this many search steps.
  bool even = true;               // If false, the search ignores Score::spread and is faster.
};

/// The search handles quorums of at most this many members.
constexpr int kMostMembers = 63;

/// Score ranks a distribution: the fields are compared in order, and the smaller score is better. Among equal scores,
/// the distribution with more members in the first buckets wins.
struct Score {
  int missed = 0;   // `missed` counts the missed goals.
  int fatal = 0;    // `fatal` counts the domains whose loss alone stops the quorum.
  int worse = 0;    // `worse` counts the missed goals of Problem::kept.
  int changes = 0;  // `changes` counts the members that are added to or removed from a zone.
  int members = 0;
  /// `spread` lists the member counts of the groups, then of the regions, then of the zones, each in descending order,
  /// so that a more even spread compares as smaller. Five members in three zones of one region give at best {5, 5, 2,
  /// 2, 1}. The list is empty in the lower bounds that the search uses for pruning.
  std::vector<int> spread;
  double commit_ms = 0;  // A commit takes this long with the slowest leader.
  int displaced = 0;     // `displaced` counts the members of Bucket::with_data that must be removed.
  /// `bucket_changes` counts the members that are added to or removed from a bucket. A move between two buckets of one
  /// zone counts as 2 here, and as 0 in `changes`.
  int bucket_changes = 0;

  friend auto operator<=>(const Score&, const Score&) = default;
};

/// Distribution holds the result of the search.
struct Distribution {
  Counts counts;
  Size size;
  Score score;
  std::vector<std::string> missed_goals;  // The names come from Problem::goals.
  bool proved = true;                     // If false, the steps ran out, and a better distribution may exist.
};

/// `kSearchSteps` limits the search to about a second. One step evaluates one partial distribution.
constexpr std::int64_t kSearchSteps = 3'000'000;

/// Returns the distribution with the best score that is found within `steps`, or nullopt if the buckets cannot hold any
/// of the sizes.
std::optional<Distribution> best_distribution(const Problem& problem, std::int64_t steps = kSearchSteps);

}  // namespace planner::distribution
