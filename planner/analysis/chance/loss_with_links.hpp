#pragma once
// The probability that the quorum is lost at a random moment because managers are down or cut off.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"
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

constexpr int kMostFallibleLinks = 20;

/// One step is one multiplication, or the same time in majority_sides. This limit takes about half a second.
constexpr std::int64_t kLinksSteps = 500'000'000;

/// The exact value lies between probability and probability + error_bound, except for rounding (relative error about
/// 1e-14).
struct LossWithLinks {
  std::optional<double> probability;
  double error_bound = 0;    // at most 1e-12 of the probability
  std::string absent_since;  // why there is no probability: "22 fallible links, more than 20"
};

/// Returns the probability that no connected side has a majority of managers that are up. A part and its managers are
/// down if a domain that contains it is; a site is down if all its parts are. `model.fatal` must be managers − majority
/// + 1.
LossWithLinks loss_with_links(const LossModel& model, const links::Routing& routing, std::int64_t steps = kLinksSteps);

}  // namespace planner::chance
