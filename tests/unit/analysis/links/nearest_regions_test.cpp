#include "planner/analysis/links/round_trips.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "tests/support/layout.hpp"

namespace planner::test::nearest_regions_test {
namespace {

model::PlaceIndex place_named(const model::Cluster& cluster, const std::string& id) {
  for (const model::PlaceIndex i : cluster.topology.places.indices())
    if (cluster.topology.places[i].id == id) return i;
  FAIL("there is no " << id);
  return {};
}

std::vector<std::string> near(const model::Cluster& cluster, const std::string& region, std::size_t most = 9) {
  const IndexedVector<model::PlaceIndex, bool> wanted(cluster.topology.places.size(), true);
  const auto all = links::nearest_regions(cluster, wanted, most);
  std::vector<std::string> ids;
  for (const model::PlaceIndex other : all[place_named(cluster, region)])
    ids.push_back(cluster.topology.places[other].id);
  return ids;
}

using Ids = std::vector<std::string>;

model::Cluster four_regions() {
  return test::layout(
      {{"eu.fra.a", 0, 1, 0, 2}, {"eu.hel.a", 0, 1, 0, 2}, {"us.iad.a", 0, 1, 0, 2}, {"us.sfo.a", 0, 1, 0, 2}});
}

}  // namespace

TEST_CASE("without distances, regions of the same group come first") {
  const model::Cluster cluster = four_regions();
  CHECK(near(cluster, "eu.hel") == Ids{"eu.fra", "us.iad", "us.sfo"});
  CHECK(near(cluster, "us.sfo") == Ids{"us.iad", "eu.fra", "eu.hel"});
  CHECK(near(cluster, "us.sfo", 2) == Ids{"us.iad", "eu.fra"});
}

TEST_CASE("regions are in order of distance, and a measurement beats it") {
  model::Cluster cluster = four_regions();
  const auto locate = [&](const std::string& id, double lat, double lon) {
    cluster.topology.places[place_named(cluster, id)].location = model::Coordinates{lat, lon};
  };
  locate("eu.fra", 50.1, 8.7);
  locate("eu.hel", 60.2, 24.9);
  locate("us.iad", 39.0, -77.5);
  CHECK(near(cluster, "us.iad") == Ids{"eu.fra", "eu.hel", "us.sfo"});  // sfo is nowhere
  locate("us.sfo", 37.6, -122.4);
  CHECK(near(cluster, "us.iad") == Ids{"us.sfo", "eu.fra", "eu.hel"});
  CHECK(near(cluster, "eu.fra") == Ids{"eu.hel", "us.iad", "us.sfo"});
  cluster.measured_rtts.push_back({place_named(cluster, "eu.fra"), place_named(cluster, "eu.hel"), 300});
  CHECK(near(cluster, "eu.fra") == Ids{"us.iad", "us.sfo", "eu.hel"});
}

TEST_CASE("edges and unwanted regions take over from nobody") {
  model::Cluster cluster = four_regions();
  for (const std::string id : {"us.iad", "us.iad.a"}) cluster.topology.places[place_named(cluster, id)].edge = true;
  IndexedVector<model::PlaceIndex, bool> wanted(cluster.topology.places.size(), true);
  wanted[place_named(cluster, "us.sfo")] = false;
  const auto all = links::nearest_regions(cluster, wanted, 9);
  CHECK(all[place_named(cluster, "eu.fra")] == std::vector{place_named(cluster, "eu.hel")});
  CHECK(all[place_named(cluster, "us.iad")].empty());
  CHECK(all[place_named(cluster, "us.sfo")].empty());
}

}  // namespace planner::test::nearest_regions_test
