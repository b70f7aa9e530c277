#pragma once
// Clients whom DNS sends out of the places of [residency] after a loss.
#include <string>
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"

namespace planner::geodns {

struct BorderCrossing {
  model::DomainIndex lost{};
  std::vector<std::string> countries;      // served inside until then
  std::vector<model::PlaceIndex> regions;  // outside, which serve them then; sorted
};

/// Tries every country after the loss of each failure domain: regions first, groups last. A country is listed once,
/// with the first loss that sends it out. An edge counts as its first home, to which it passes what clients write.
std::vector<BorderCrossing> border_crossings(const model::Cluster& cluster, const DecisionTable& table);

}  // namespace planner::geodns
