#include "planner/base/graph/reachable.hpp"

#include <doctest/doctest.h>

#include <random>

#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::reachable_test {

TEST_CASE("a search of random graphs finds the distances that repeated relaxing finds") {
  std::mt19937 random(5);
  for (int round = 0; round < test::cases(200); ++round) {
    const int vertices = 1 + static_cast<int>(random() % 10U);
    const auto any = [&] { return static_cast<int>(random() % static_cast<unsigned>(vertices)); };
    graph::Graph graph{vertices, {}};
    for (auto edges = random() % 16U; edges > 0; --edges) graph.edges.emplace_back(any(), any());
    const std::vector<int> sources{any(), any()};
    std::vector<int> distance(at(vertices), vertices);
    for (const int source : sources) distance[at(source)] = 0;
    for (int times = 0; times < vertices; ++times)
      for (const auto& [from, to] : graph.edges) distance[at(to)] = std::min(distance[at(to)], distance[at(from)] + 1);
    const std::vector<int> before = graph::DirectedGraph(graph).search_from(sources);
    for (int vertex = 0; vertex < vertices; ++vertex) {
      int steps = before[at(vertex)] < 0 ? vertices : 0;
      for (int on = vertex; steps < vertices && before[at(on)] != on; on = before[at(on)]) ++steps;
      CHECK(steps == distance[at(vertex)]);
    }
  }
}

}  // namespace planner::test::reachable_test
