// Compares articulation points and bridges with removing each element; checks that the order of the input is
// irrelevant.
#include "planner/analysis/links/partitions.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "planner/base/text/index.hpp"
#include "tests/unit/analysis/links/brute_routing.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::partitions_test {
namespace {

int below(std::mt19937& random, int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); }

NamedRouting any_routing(std::mt19937& random, int sites, int links) {
  const auto rather_many = [&](int most) { return std::max(below(random, most + 1), below(random, most + 1)); };
  return random_routing(random, std::max(1, rather_many(sites)), rather_many(links), std::max(1, rather_many(9)));
}

std::size_t count_sides(const links::Routing& routing, const std::vector<bool>& parts, const std::vector<bool>& links) {
  const std::vector<int> label = brute_sides(routing, parts, links);
  std::set<int> labels(label.begin(), label.end());
  labels.erase(-1);
  return labels.size();
}

}  // namespace

TEST_CASE("articulation points and bridges of random routings equal removal") {
  std::mt19937 random(6);
  std::size_t articulation = 0, bridges = 0, wide = 0;
  for (int round = 0; round < test::cases(600); ++round) {
    const NamedRouting named = any_routing(random, 7, 9);
    const links::Routing& routing = named.routing;
    const std::vector<bool> parts(routing.site_of_part.size(), false), links(routing.links.size(), false);
    const std::size_t before = count_sides(routing, parts, links);
    const links::SinglePartings single = links::single_partings(routing, named.names());
    const std::set<int> reported_sites(single.articulation.begin(), single.articulation.end());
    const std::set<int> reported_links(single.bridges.begin(), single.bridges.end());
    CHECK(single.bridges_complete);
    CHECK(reported_sites.size() == single.articulation.size());
    CHECK(reported_links.size() == single.bridges.size());
    for (int site = 0; site < routing.sites; ++site) {
      std::vector<bool> without = parts;
      for (std::size_t p = 0; p < parts.size(); ++p) without[p] = routing.site_of_part[p] == site;
      CHECK(reported_sites.contains(site) == (count_sides(routing, without, links) > before));
    }
    for (int link = 0; link < static_cast<int>(links.size()); ++link) {
      std::vector<bool> without = links;
      without[at(link)] = true;
      CHECK(reported_links.contains(link) == (count_sides(routing, parts, without) > before));
      if (reported_links.contains(link) && routing.links[at(link)].joins.size() > 1) ++wide;
    }
    CHECK(std::ranges::is_sorted(single.articulation, {}, [&](int s) { return named.sites[at(s)]; }));
    CHECK(std::ranges::is_sorted(single.bridges, {}, [&](int l) { return named.links[at(l)]; }));
    articulation += reported_sites.size();
    bridges += reported_links.size();
  }
  CHECK(articulation > 200);
  CHECK(bridges > 200);
  CHECK(wide > 50);
}

TEST_CASE("bridges report when a limit was reached") {
  std::mt19937 random(7);
  int stopped = 0;
  for (int round = 0; round < test::cases(100); ++round) {
    const NamedRouting named = any_routing(random, 7, 9);
    const links::SinglePartings full = links::single_partings(named.routing, named.names());
    const links::SinglePartings part = links::single_partings(named.routing, named.names(), 20);
    CHECK(part.articulation == full.articulation);
    for (const int link : part.bridges) CHECK(std::ranges::count(full.bridges, link) == 1);
    if (part.bridges_complete) CHECK(part.bridges == full.bridges);
    if (!part.bridges_complete) ++stopped;
  }
  CHECK(stopped > 10);
}

TEST_CASE("links and sites in another order give the same sets") {
  std::mt19937 random(8);
  for (int round = 0; round < test::cases(40); ++round) {
    const NamedRouting named = any_routing(random, 6, 8);
    NamedRouting turned = named;
    std::ranges::reverse(turned.routing.links);
    std::ranges::reverse(turned.links);
    if (std::set(named.links.begin(), named.links.end()).size() < named.links.size()) continue;
    const int last = static_cast<int>(named.links.size()) - 1;
    links::PartitionCuts cuts = links::mixed_cuts(turned.routing, turned.names());
    for (auto& set : cuts.sets)
      for (links::RoutingElement& element : set)
        if (element.kind == links::ElementKind::link) element.index = last - element.index;
    const links::PartitionCuts expected = links::mixed_cuts(named.routing, named.names());
    CHECK(cuts.sets == expected.sets);
    CHECK(cuts.count.decimal == expected.count.decimal);
    CHECK(links::find_partitions(named.routing, named.names()).mixed_cuts.sets == expected.sets);
  }
}

}  // namespace planner::test::partitions_test
