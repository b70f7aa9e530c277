#include "planner/output/diagram/world_map.hpp"

#include <doctest/doctest.h>

#include <charconv>
#include <string>

namespace planner::test::world_map_test {

using diagram::Point;

namespace {

/// Reads the commands M, l and z: the rings of the coasts.
std::vector<std::vector<Point>> rings_of(std::string_view path) {
  std::vector<std::vector<Point>> rings;
  Point at;
  for (const char* next = path.data(); next != path.data() + path.size();) {
    if (*next == 'M') rings.emplace_back();
    if (*next == 'M') at = {};
    if (*next == 'M' || *next == 'l' || *next == 'z' || *next == ' ') {
      ++next;
      continue;
    }
    int x = 0, y = 0;
    const char* end = path.data() + path.size();
    next = std::from_chars(next, end, x).ptr;
    if (*next == ' ') ++next;
    const auto [after, error] = std::from_chars(next, end, y);
    REQUIRE(error == std::errc());
    next = after;
    at = {at.x + x, at.y + y};
    rings.back().push_back(at);
  }
  return rings;
}

/// An odd number of coasts to the east of a point means land.
bool on_land(const std::vector<std::vector<Point>>& rings, const Point& at) {
  bool land = false;
  for (const std::vector<Point>& ring : rings)
    for (std::size_t i = 0; i < ring.size(); ++i) {
      const Point &a = ring[i], &b = ring[(i + 1) % ring.size()];
      if ((a.y > at.y) != (b.y > at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)) land = !land;
    }
  return land;
}

}  // namespace

TEST_CASE("the coasts fit the projection: capitals inland are on land, the middle of seas is not") {
  const auto rings = rings_of(diagram::land_path());
  CHECK(rings.size() > 60);
  const model::Coordinates land[] = {
      {50.1, 8.7},        {48.9, 2.3},   {39.7, -105.0}, {19.4, -99.1},  {-15.8, -47.9}, {-26.2, 28.0},
      {9.0, 38.7},        {28.6, 77.2},  {39.9, 116.4},  {-23.7, 133.9}, {62.0, 129.7},  {65.0, -45.0},
      {-33.5, -57.0}, {36.2, 138.0}, {-43.5, 171.5}, {65.5, -172.0}, {68.0, 179.0}};
  for (const model::Coordinates& place : land) {
    CAPTURE(place.lat);
    CAPTURE(place.lon);
    CHECK(on_land(rings, diagram::on_map(place)));
  }
  const model::Coordinates sea[] = {{40, -40}, {0, -150},     {-30, 80}, {36, 18}, {43, 34},  {60, -85},
                                    {56.5, 3}, {25, -90}, {15, 64},  {0, 0},   {-50, 179}};
  for (const model::Coordinates& place : sea) {
    CAPTURE(place.lat);
    CAPTURE(place.lon);
    CHECK_FALSE(on_land(rings, diagram::on_map(place)));
  }
}

TEST_CASE("the window holds all places, and the world if they are far apart") {
  const std::vector<Point> europe{diagram::on_map({60, 25}), diagram::on_map({38, -9})};
  const diagram::Box near = diagram::window_around(europe);
  CHECK(near.width < 1200);
  for (const Point& place : europe)
    CHECK((place.x > near.x && place.x < near.right() && place.y > near.y && place.y < near.bottom()));
  const std::vector<Point> all{diagram::on_map({37, -122}), diagram::on_map({-34, 151})};
  CHECK(diagram::window_around(all).width == 3600);
  const diagram::Box pole = diagram::window_around(std::vector<Point>{diagram::on_map({90, 180})});
  CHECK(pole.right() == 3600);
}

}  // namespace planner::test::world_map_test
