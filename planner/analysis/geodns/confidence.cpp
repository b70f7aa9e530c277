#include "planner/analysis/geodns/confidence.hpp"

namespace planner::geodns {

bool is_sure(const Order& order) {
  constexpr double hardly_farther = 1.15;  // our threshold
  if (!order.also_nearest.empty()) return false;
  if (order.choices.size() < 2) return true;
  const int first = order.choices[0].km, second = order.choices[1].km;
  return second < first || second >= first * hardly_farther;  // a nearer one comes second where [dns].overrides says so
}

}  // namespace planner::geodns
