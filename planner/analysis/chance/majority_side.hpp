#pragma once
// Finds the connected sides that can have a majority of the managers while links fail, with their probabilities.
#include <cstdint>
#include <vector>

#include "planner/analysis/links/routing.hpp"

namespace planner::chance {

/// Places that pass no traffic.
struct PlacesDown {
  std::vector<bool> sites;  // by site
  std::vector<bool> parts;  // by part
};

/// Connected sites that together have a majority of all managers if these are up.
struct MajoritySide {
  std::vector<bool> sites;  // by site
  double probability = 0;
};

struct MajoritySides {
  std::vector<MajoritySide> sides;
  double none = 0;      // probability that no side has a majority
  double left_out = 0;  // probability of omitted link states, each at most as probable as the threshold
};

/// `majority` must be more than half of the managers. Decreases `steps` (about a nanosecond each); below 0 it omits the
/// rest.
MajoritySides majority_sides(const links::Routing& routing, const PlacesDown& down, int majority, double threshold,
                             std::int64_t& steps);

}  // namespace planner::chance
