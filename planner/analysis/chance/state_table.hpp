#pragma once
// The probability of every set of managers that can be down, for layouts in which many domains cross.
#include <cstdint>
#include <optional>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"

namespace planner::chance {

struct StateTable {
  int managers = 0;
  std::vector<double> p;             // by set of managers that are down: a bit for each
  std::vector<std::uint8_t> size{};  // by the same sets: how many are down
};

/// Returns nullopt if there are over 23 managers, or if something is always down.
std::optional<StateTable> tabulate(const LossModel& model);

/// The probability that `fatal` or more managers are down. `moved`: a manager that does not count, and in its place one
/// that is down with probability `new_p`, whatever else happens; −1: the new one is in addition.
double loss_in(const StateTable& table, int fatal);
double loss_in(const StateTable& table, int fatal, int moved, double new_p);

/// The table must be of this model.
Importances importance_in(const StateTable& table, const LossModel& model);

}  // namespace planner::chance
