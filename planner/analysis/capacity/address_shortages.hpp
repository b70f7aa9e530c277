#pragma once
// Overlay networks that have fewer addresses than the tasks on them, their services and their nodes want.
#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::capacity {

/// Once only the nodes of `question` are left, or with the tasks that it has more than the model.
AddressCount count_addresses(const CapacityModel& model, const TightNetwork& tight, const FitQuestion& question);

/// Adds a shortage for each network that is too small; then not all fits.
void add_address_shortages(const CapacityModel& model, const FitQuestion& question, Fit& fit);

}  // namespace planner::capacity
