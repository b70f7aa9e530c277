#include "planner/output/diagram/world_map.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace planner::diagram {
namespace {

constexpr double kRadian = std::numbers::pi / 180;
constexpr double kWidth = 3600;
constexpr double kNorth = 50, kSouth = 1600;  // what a map shows: from 79° N to 56° S
constexpr double kHeight = kSouth - kNorth;
constexpr double kTop = 84;  // degrees
constexpr double kStep = 4;  // degrees between two points of a great circle

/// Distance from the equator as a multiple of the earth's radius. Coefficients: T. Patterson, B. Šavrič, B. Jenny,
/// Introducing the Patterson cylindrical projection, Cartographic Perspectives 78, 2014.
double northing(double lat) {
  const double phi = lat * kRadian, square = phi * phi;
  return phi * (1.0148 + square * square * (0.23185 + square * (-0.14499 + square * 0.02406)));
}

struct Direction {
  double x = 0, y = 0, z = 0;
};

Direction direction_of(const model::Coordinates& place) {
  const double lat = place.lat * kRadian, lon = place.lon * kRadian;
  return {std::cos(lat) * std::cos(lon), std::cos(lat) * std::sin(lon), std::sin(lat)};
}

}  // namespace

Point on_map(const model::Coordinates& place) {
  const double radius = kWidth / (2 * std::numbers::pi);
  return {(place.lon + 180) * 10, (northing(kTop) - northing(place.lat)) * radius};
}

Box whole_world() { return {0, kNorth, kWidth, kHeight}; }

Box window_around(std::span<const Point> places) {
  constexpr double kMargin = 0.15, kLeast = 0.25, kNearlyAll = 0.8;
  const auto [west, east] = std::ranges::minmax_element(places, {}, &Point::x);
  const auto [north, south] = std::ranges::minmax_element(places, {}, &Point::y);
  const double across = east->x - west->x, down = south->y - north->y;
  const double part = std::max(kLeast, std::max(across / kWidth, down / kHeight) * (1 + 2 * kMargin));
  if (part > kNearlyAll) return whole_world();
  const double width = part * kWidth, height = part * kHeight;
  return {std::clamp((west->x + east->x - width) / 2, 0.0, kWidth - width),
          std::clamp((north->y + south->y - height) / 2, kNorth, kSouth - height), width, height};
}

std::vector<std::vector<Point>> great_circle(const model::Coordinates& from, const model::Coordinates& to) {
  const Direction a = direction_of(from), b = direction_of(to);
  const double angle = std::acos(std::clamp(a.x * b.x + a.y * b.y + a.z * b.z, -1.0, 1.0));
  std::vector<std::vector<Point>> lines{{on_map(from)}};
  const int steps = std::max(1, static_cast<int>(std::ceil(angle / (kStep * kRadian))));
  for (int i = 1; i <= steps; ++i) {
    Point next = on_map(to);
    if (i < steps) {
      const double t = static_cast<double>(i) / steps;
      const double u = std::sin((1 - t) * angle), v = std::sin(t * angle);
      const double x = u * a.x + v * b.x, y = u * a.y + v * b.y, z = u * a.z + v * b.z;
      next = on_map({std::atan2(z, std::hypot(x, y)) / kRadian, std::atan2(y, x) / kRadian});
    }
    const Point last = lines.back().back();
    if (std::abs(next.x - last.x) > kWidth / 2) {
      const double edge = last.x > next.x ? kWidth : 0, other = kWidth - edge;
      const double part = (edge - last.x) / (next.x + edge - other - last.x);
      const double y = last.y + part * (next.y - last.y);
      lines.back().push_back({edge, y});
      lines.push_back({{other, y}});
    }
    lines.back().push_back(next);
  }
  return lines;
}

}  // namespace planner::diagram
