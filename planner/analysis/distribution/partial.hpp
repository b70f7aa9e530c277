#pragma once
// A distribution of which the first seats are decided, and the best score that any completion of it can have.
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "planner/analysis/distribution/distribution.hpp"
#include "planner/analysis/distribution/even_spread.hpp"

namespace planner::distribution {

class Partial {
 public:
  /// Seats are decided in `order`, in which those of a zone are neighbours. Keeps references to both arguments.
  Partial(const Problem& problem, const std::vector<int>& order);

  /// Needs an empty distribution.
  void aim_at(Size size) { size_ = size; }

  /// Puts members into an empty seat; `undo` takes those of the last call out again.
  void put(int seat, int count);
  void undo();

  /// No completion that uses only the seats from `position` of the order on scores better. Exact if no member is left,
  /// apart from Problem::missed.
  Score bound(std::size_t position);

  /// Score::spread, which `bound` leaves empty because it seldom decides.
  std::vector<int> best_spread(std::size_t position);

  /// Of a complete distribution, after `bound`.
  std::vector<std::string> missed_goals();

  /// Members that such a completion must put beyond what the zones hold today.
  int additions(std::size_t position) const;

  /// What the calls of `bound` have cost so far.
  std::int64_t steps() const { return steps_; }
  int left() const { return size_.members - placed_; }
  const Counts& counts() const { return counts_; }

 private:
  /// Domains of one level that share no seat.
  struct Layer {
    int level = 0;
    std::vector<int> domain_of_seat;  // -1: none
    std::vector<int> open_from;       // by position: domains with a seat there or later
    std::size_t uncovered_end = 0;    // from this position on, every seat is in one of its domains
    std::vector<int> used = {};       // domains with members
  };

  void add_layers();
  int tolerated() const { return size_.members - size_.needs; }
  int least_fatal(const Layer& layer, std::size_t position) const;
  int least_heaviest(const Layer& layer, std::size_t position, int count);
  int worst_loss_so_far(const Goal& goal);
  bool misses(const Goal& goal, std::size_t position);
  bool is_worse(const Goal& kept, std::size_t position);
  int best_side(const Partition& partition);
  int today_from(std::size_t position) const;
  double least_commit_ms();

  const Problem& problem_;
  const std::vector<int>& order_;
  std::vector<Layer> layers_;
  std::vector<std::vector<std::size_t>> layers_of_level_;
  std::vector<std::size_t> domain_end_;  // by domain: the position after its last seat
  std::vector<int> zone_now_from_;       // by position: today's members of the zones with a seat there or later
  std::vector<int> seat_now_from_;       // the same of the seats
  std::vector<int> held_from_;           // the same of Seat::held
  EvenSpread even_;
  int today_ = 0;  // all members, also those of zones without a seat

  Size size_;
  int placed_ = 0;
  Counts counts_;
  std::vector<int> in_zone_, in_domain_;
  std::vector<int> taken_;  // seats with members, in the order of `put`
  int kept_in_zones_ = 0, kept_in_seats_ = 0, kept_holders_ = 0;

  std::int64_t steps_ = 0;
  std::vector<int> weights_, parted_levels_;
  std::vector<std::pair<double, int>> nearest_;
};

}  // namespace planner::distribution
