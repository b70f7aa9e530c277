#include "planner/analysis/geodns/great_circle.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace planner::geodns {
namespace {

constexpr double kEarthKm = 6371.0088;  // mean radius, IUGG

}  // namespace

double distance_km(const model::Coordinates& a, const model::Coordinates& b) {
  constexpr double kRadian = std::numbers::pi / 180;
  const double lat = std::sin((b.lat - a.lat) * kRadian / 2), lon = std::sin((b.lon - a.lon) * kRadian / 2);
  const double half = lat * lat + std::cos(a.lat * kRadian) * std::cos(b.lat * kRadian) * lon * lon;
  return 2 * kEarthKm * std::asin(std::min(1.0, std::sqrt(half)));
}

}  // namespace planner::geodns
