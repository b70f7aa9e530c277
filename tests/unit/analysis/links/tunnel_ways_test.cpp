// Both ends of every way agree on it: the property on which WireGuard depends.
#include "planner/analysis/links/tunnel_ways.hpp"

#include <doctest/doctest.h>

#include <map>
#include <random>

#include "tests/support/layout.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::tunnel_ways_test {
namespace {

/// Regions r0, r1, … of one zone each.
model::Cluster regions(int count) {
  std::vector<test::ZoneLine> zones;
  for (int i = 0; i < count; ++i) zones.push_back({"r" + std::to_string(i) + ".a", 1, 0, 0, 0});
  return test::layout(zones);
}

void link(model::Cluster& cluster, int a, int b, double ms) {
  const auto place = [&](int region) {
    for (const model::PlaceIndex i : cluster.topology.places.indices())
      if (cluster.topology.places[i].id == "r" + std::to_string(region)) return i;
    return model::PlaceIndex{};
  };
  model::Link link;
  link.from = place(a);
  link.to = place(b);
  link.rtt_ms = ms;
  cluster.links.push_back(link);
}

std::map<std::pair<int, int>, int> next_by_pair(const links::TunnelWays& found) {
  std::map<std::pair<int, int>, int> next;
  for (const links::TunnelWay& way : found.ways)
    for (const int to : way.to) next[{way.from, to}] = way.through;
  return next;
}

std::vector<int> follow(const std::map<std::pair<int, int>, int>& next, int from, int to) {
  std::vector<int> way{from};
  while (way.back() != to && way.size() < 20) {
    const auto step = next.find({way.back(), to});
    if (step == next.end()) return {};
    way.push_back(step->second);
  }
  return way;
}

TEST_CASE("without links every region has a direct way to every other") {
  const links::TunnelWays found = links::tunnel_ways(regions(4));
  CHECK(found.ways.size() == 12);
  for (const links::TunnelWay& way : found.ways) CHECK(way.to == std::vector<int>{way.through});
}

TEST_CASE("the way back is the way there, also where several are equally long") {
  std::mt19937 random(7);
  for (int round = 0; round < test::cases(200); ++round) {
    const int count = 3 + static_cast<int>(random() % 6);
    model::Cluster cluster = regions(count);
    for (int i = 1; i < count; ++i) link(cluster, i, static_cast<int>(random() % static_cast<unsigned>(i)), 10);
    for (int i = 0; i < count; ++i)
      link(cluster, i, (i + 1 + static_cast<int>(random() % static_cast<unsigned>(count - 1))) % count, 10);
    const auto next = next_by_pair(links::tunnel_ways(cluster));
    for (int a = 0; a < count; ++a)
      for (int b = 0; b < count; ++b) {
        if (a == b) continue;
        const std::vector<int> there = follow(next, a, b), back = follow(next, b, a);
        REQUIRE(!there.empty());
        CHECK(there.back() == b);
        CHECK(std::vector<int>(back.rbegin(), back.rend()) == there);
      }
  }
}

TEST_CASE("nothing goes through an edge") {
  model::Cluster cluster = regions(3);
  link(cluster, 0, 1, 10);
  link(cluster, 1, 2, 10);
  for (model::Place& place : cluster.topology.places)
    if (place.id.starts_with("r1")) place.edge = true;
  const auto next = next_by_pair(links::tunnel_ways(cluster));
  CHECK(next.size() == 4);  // r1 with each of the others
  CHECK(!next.contains({0, 2}));
}

}  // namespace
}  // namespace planner::test::tunnel_ways_test
