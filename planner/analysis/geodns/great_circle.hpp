#pragma once
// Distances on the globe.
#include "planner/base/model/topology.hpp"

namespace planner::geodns {

/// Great circle on a sphere of 6371.0088 km.
double distance_km(const model::Coordinates& a, const model::Coordinates& b);

}  // namespace planner::geodns
