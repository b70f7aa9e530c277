#pragma once
// The best distribution of the members of a quorum over the places that can hold them. The managers and every data
// quorum use this one search.
#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace planner::distribution {

/// The nodes of one zone that are in the same failure domains. It does not matter which of them holds a member.
struct Seat {
  int zone = 0;              // numbered in the order of their names
  int now = 0;               // members that are up
  int most = 0;              // members that it can hold
  std::vector<int> domains;  // sorted
  /// Its group, region and zone, by any numbers. A level that it lacks repeats the next one.
  std::array<int, 3> places = {};
  int held = 0;  // of `now`, those that hold data
};

struct Size {
  int members = 0;
  int needs = 0;
};

/// "Survive any `count` domains of each level, and any `nodes` nodes, at once."
struct Goal {
  std::vector<std::pair<int, int>> losses;  // level, count
  int nodes = 0;
  std::string name = {};
};

/// A domain whose loss cuts the links between the others, or two of one level that do so together.
struct Partition {
  static constexpr int kLost = -1;
  static constexpr int kEverySide = -2;
  int domain = 0;
  int sides = 0;
  std::vector<int> side_of_seat;
  int second = -1;
};

/// Members by seat.
using Counts = std::vector<int>;

struct Problem {
  std::vector<Seat> seats;    // sorted by zone
  std::vector<int> zone_now;  // members by zone, including those that are down
  std::vector<int> level_of;  // by domain
  std::vector<Size> sizes;    // the candidates, ascending; none has more than kMostMembers
  std::vector<Goal> goals = {};
  std::vector<Partition> partitions = {};
  std::vector<Goal> kept = {};                    // what today's members survive, a level each
  std::vector<Partition> double_partitions = {};  // of the levels in `kept` with two losses
  std::vector<std::vector<double>> ms = {};       // round trips between zones; empty: not known
  std::optional<double> commit_goal_ms = {};      // needs `ms`
  std::function<int(const Counts&)> missed{};     // all goals that it misses, where the search cannot see some of them
  std::int64_t missed_steps = 0;                  // what one call of `missed` costs
  bool even = true;                               // false: Score::spread decides nothing, which makes the search faster
};

constexpr int kMostMembers = 63;

/// The order of preference: the smaller one is better. Of equal ones, that with more members in the first seats wins.
struct Score {
  int missed = 0;   // goals
  int fatal = 0;    // single domains whose loss stops the quorum
  int worse = 0;    // of Problem::kept, those that it misses
  int changes = 0;  // members added and removed, zone by zone
  int members = 0;
  std::vector<int> spread;  // members by group, region and zone, each from the largest; empty in a quick bound
  double commit_ms = 0;     // with the slowest leader
  int displaced = 0;        // members that hold data and must go
  int seat_changes = 0;     // as `changes`, seat by seat

  friend auto operator<=>(const Score&, const Score&) = default;
};

struct Distribution {
  Counts counts;
  Size size;
  Score score;
  std::vector<std::string> missed_goals;  // of Problem::goals
  bool proved = true;                     // false: the steps ran out, and a better one may exist
};

/// One step judges one partial distribution. This many take about a second.
constexpr std::int64_t kSearchSteps = 3'000'000;

/// Returns nullopt if the seats cannot hold any of the sizes.
std::optional<Distribution> best_distribution(const Problem& problem, std::int64_t steps = kSearchSteps);

}  // namespace planner::distribution
