#pragma once
// How probable the loss of the quorum is, which domains matter most, and how much one more zone would help.
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::chance {

/// A year of 365 days.
constexpr double kMinutesPerYear = 365 * 24 * 60;

struct Weight {
  std::string id;
  std::string level;
  double birnbaum = 0;  // P(loss | down) − P(loss | up)
};

/// One more zone in a new region, with one manager. Both fail as often as the worst existing one of their level.
struct OneMoreZone {
  std::string moved_from;  // the zone that gives up the manager; empty if the manager is new
  int managers = 0;        // managers of the changed layout
  double probability = 0;
};

struct QuorumLoss {
  LossProbability total;
  double if_independent = 0;
  std::optional<double> with_links;  // only where the spec has links
  std::string no_links_reason;       // why `with_links` is missing although there are links
  /// Has at most 100 domains and nodes with managers, the most important first. It is empty if the steps ran out.
  std::vector<Weight> importance;
  std::optional<OneMoreZone> one_more_zone;  // only if `total` is complete
};

/// Returns nullopt if no domain or node with a manager has an availability figure. `managers` must be the result of
/// model::managers_of.
std::optional<QuorumLoss> judge_loss(const model::Cluster& cluster, const links::SiteMap& map,
                                     std::span<const model::NodeIndex> managers);

}  // namespace planner::chance
