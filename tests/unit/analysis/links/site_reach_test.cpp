// Compares sides with labels that spread along joins.
#include <doctest/doctest.h>

#include "planner/analysis/links/reach.hpp"
#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/analysis/links/brute_routing.hpp"

namespace planner::test::site_reach_test {
namespace {

std::vector<bool> random_flags(std::mt19937& random, std::size_t size, unsigned one_in) {
  std::vector<bool> flags(size);
  for (std::size_t i = 0; i < size; ++i) flags[i] = random() % one_in == 0;
  return flags;
}

struct Flags {
  std::vector<bool> parts, links;
};

links::Outage outage_of(const links::Routing& routing, const Flags& down) {
  links::Outage outage(routing, down.parts);
  for (std::size_t link = 0; link < down.links.size(); ++link)
    if (down.links[link]) outage.lose_link(static_cast<int>(link));
  return outage;
}

std::vector<int> sides_of(const links::Routing& routing, const Flags& down) {
  return links::Sides(routing).find(outage_of(routing, down));
}

// Renumbers sides by order in place of their lowest site.
std::vector<int> numbered(const std::vector<int>& lowest) {
  std::vector<int> number(lowest.size(), -1);
  int count = 0;
  for (std::size_t site = 0; site < lowest.size(); ++site) {
    if (lowest[site] < 0) continue;
    const auto root = at(lowest[site]);
    number[site] = root == site ? count++ : number[root];
  }
  return number;
}

}  // namespace

TEST_CASE("a site is up while one of its parts is, and a join needs the parts that it names") {
  // site 0: parts 0 and 1; sites 1 and 2: parts 2 and 3. The link to site 1 ends at part 1, the other at any.
  links::Routing routing{3, {0, 0, 1, 2}, {0, 1, 2, 3}, {{{{0, 1, 1, -1}}, 0}, {{{2, 0, -1, -1}}, 0}}};
  CHECK(sides_of(routing, {}) == std::vector{0, 0, 0});
  CHECK(sides_of(routing, {{true, false, false, false}, {}}) == std::vector{0, 0, 0});
  CHECK(sides_of(routing, {{false, true, false, false}, {}}) == std::vector{0, 1, 0});
  CHECK(sides_of(routing, {{true, true, false, false}, {}}) == std::vector{-1, 0, 1});
  CHECK(sides_of(routing, {{}, {true, false}}) == std::vector{0, 1, 0});
  links::Sides finder(routing);
  const std::vector<bool> all(4, true);
  CHECK(finder.heaviest(outage_of(routing, {}), all) == 4);
  CHECK(finder.heaviest(outage_of(routing, {{false, true, false, false}, {}}), all) == 2);
  CHECK(finder.heaviest(outage_of(routing, {}), {true, false, false, true}) == 2);
  CHECK(finder.heaviest(outage_of(routing, {{true, true, true, true}, {}}), all) == 0);
}

TEST_CASE("sides of random routings and losses equal brute force") {
  std::mt19937 random(21);
  for (int round = 0; round < test::cases(200); ++round) {
    const NamedRouting named = random_routing(random, 1 + static_cast<int>(random() % 7U),
                                              static_cast<int>(random() % 10U), 1 + static_cast<int>(random() % 9U));
    const links::Routing& routing = named.routing;
    links::Sides finder(routing);
    for (int times = 0; times < 10; ++times) {
      const Flags loss{random_flags(random, routing.site_of_part.size(), 3),
                       random_flags(random, routing.links.size(), 4)};
      const std::vector<int> expected = numbered(brute_sides(routing, loss.parts, loss.links));
      CHECK(finder.find(outage_of(routing, loss)) == expected);
      CHECK(sides_of(routing, loss) == expected);
      const std::vector<bool> up = random_flags(random, routing.part_of_manager.size(), 2);
      links::Routing only_up = routing;
      only_up.part_of_manager.clear();
      for (std::size_t m = 0; m < up.size(); ++m)
        if (up[m]) only_up.part_of_manager.push_back(routing.part_of_manager[m]);
      CHECK(finder.heaviest(outage_of(routing, loss), up) == brute_heaviest(only_up, loss.parts, loss.links));
    }
  }
}

TEST_CASE("each join becomes an edge with its link") {
  const links::Routing routing{3, {0, 1, 2}, {}, {{{{0, 1}, {1, 2}}, 0}, {{}, 0}, {{{2, 0}}, 0}}};
  const links::RoutingGraph graph = links::graph_of(routing);
  CHECK(graph.graph.vertices == 3);
  CHECK(graph.graph.edges == std::vector<std::pair<int, int>>{{0, 1}, {1, 2}, {2, 0}});
  CHECK(graph.link_of_edge == std::vector{0, 0, 2});
}

TEST_CASE("the loss of all parts that are not needed separates no managers") {
  std::mt19937 random(5);
  int spared = 0;
  for (int round = 0; round < test::cases(500); ++round) {
    const links::Routing routing = random_routing(random, 2 + round % 7, round % 15, 2 + round % 3).routing;
    Flags loss{random_flags(random, routing.site_of_part.size(), 5), random_flags(random, routing.links.size(), 9)};
    const int before = brute_heaviest(routing, loss.parts, loss.links);
    links::Sides finder(routing);
    finder.find(outage_of(routing, loss));
    const std::vector<bool> needed = finder.needed_parts(outage_of(routing, loss));
    for (std::size_t part = 0; part < needed.size(); ++part) {
      spared += !needed[part] && !loss.parts[part] ? 1 : 0;
      if (!needed[part]) loss.parts[part] = true;
    }
    CHECK(brute_heaviest(routing, loss.parts, loss.links) == before);
  }
  CHECK(spared > 500);
}

}  // namespace planner::test::site_reach_test
