#pragma once
// The most even spread over groups, regions and zones that a partial distribution can still reach.
#include <cstddef>
#include <optional>
#include <tuple>
#include <vector>

#include "planner/analysis/distribution/distribution.hpp"

namespace planner::distribution {

class EvenSpread {
 public:
  EvenSpread(const Problem& problem, const std::vector<int>& order);

  /// As Score::spread. `taken` are the seats with members; `left` more go to the seats from `position` of the order on.
  std::vector<int> best(const std::vector<int>& taken, const Counts& counts, std::size_t position, int left);

 private:
  struct Branch {
    std::size_t parent = 0;
    int depth = 0;                           // 0 for the root, 4 for a seat
    int most = 0;                            // of a seat
    std::size_t end = 0;                     // the position after its last seat with room
    std::vector<std::size_t> children = {};  // by `end`, descending
    int members = 0;
  };
  struct Choice {
    std::tuple<int, int, int> load;  // of the group, the region and the zone
    std::size_t seat = 0;
  };

  std::optional<Choice> emptiest(std::size_t branch, std::size_t position) const;
  void add(std::size_t seat, int count);

  std::vector<Branch> tree_;
  std::vector<std::size_t> of_seat_, used_;
};

}  // namespace planner::distribution
