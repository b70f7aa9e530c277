#pragma once
// The probability that the quorum is lost at a random moment because managers are down or cut off.
#include <cstdint>
#include <optional>
#include <string>

#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/links/routing.hpp"

namespace planner::chance {

constexpr int kMostFallibleLinks = 20;

/// These are steps of the decision diagram. They take about a second.
constexpr std::int64_t kLinksSteps = 5'000'000;

struct LossWithLinks {
  std::optional<double> probability;
  std::string absent_since;  // why there is no probability: "22 fallible links, more than 20"
};

/// Returns the probability that no connected side has a majority of managers that are up. A part and its managers are
/// down if a domain that contains it is; a site is down if all its parts are. `model.fatal` must be managers − majority
/// + 1.
LossWithLinks loss_with_links(const LossModel& model, const links::Routing& routing, std::int64_t steps = kLinksSteps);

}  // namespace planner::chance
