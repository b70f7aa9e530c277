#include "planner/base/model/topology.hpp"

#include <doctest/doctest.h>

namespace planner::test::topology_test {

TEST_CASE("ancestor finds the place at the requested level, or none") {
  model::Topology topology;
  topology.places.resize(3);
  topology.places[model::PlaceIndex(0)].level = model::Level::group;
  topology.places[model::PlaceIndex(1)].level = model::Level::region;
  topology.places[model::PlaceIndex(1)].parent = model::PlaceIndex(0);
  topology.places[model::PlaceIndex(2)].level = model::Level::zone;
  topology.places[model::PlaceIndex(2)].parent = model::PlaceIndex(1);
  CHECK(model::ancestor(topology, model::PlaceIndex(2), model::Level::region) == model::PlaceIndex(1));
  CHECK(model::ancestor(topology, model::PlaceIndex(2), model::Level::group) == model::PlaceIndex(0));
  CHECK(model::ancestor(topology, model::PlaceIndex(2), model::Level::zone) == model::PlaceIndex(2));
  CHECK_FALSE(model::ancestor(topology, model::PlaceIndex(2), model::Level::rack).has_value());
}

}  // namespace planner::test::topology_test
