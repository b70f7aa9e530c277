// Compares articulation points and bridges with removing each vertex and each edge.
#include "planner/base/graph/biconnected.hpp"

#include <doctest/doctest.h>

#include <random>
#include <set>

#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::biconnected_test {
namespace {

// The number of components without one vertex and without one edge (−1: with all).
std::size_t count_components(const graph::Graph& graph, int without_vertex, int without_edge) {
  std::vector<int> label;
  for (int v = 0; v < graph.vertices; ++v) label.push_back(v);
  for (int times = 0; times < graph.vertices; ++times)
    for (std::size_t e = 0; e < graph.edges.size(); ++e) {
      const auto [a, b] = graph.edges[e];
      if (static_cast<int>(e) == without_edge || a == without_vertex || b == without_vertex) continue;
      label[at(a)] = label[at(b)] = std::min(label[at(a)], label[at(b)]);
    }
  std::set<int> labels;
  for (int v = 0; v < graph.vertices; ++v)
    if (v != without_vertex) labels.insert(label[at(v)]);
  return labels.size();
}

graph::SinglePoints by_removal(const graph::Graph& graph) {
  graph::SinglePoints points;
  const std::size_t before = count_components(graph, -1, -1);
  for (int v = 0; v < graph.vertices; ++v)
    if (count_components(graph, v, -1) > before) points.articulation.push_back(v);
  for (int e = 0; e < static_cast<int>(graph.edges.size()); ++e)
    if (count_components(graph, -1, e) > before) points.bridges.push_back(e);
  return points;
}

}  // namespace

TEST_CASE("a triangle with a tail") {
  const graph::SinglePoints points = graph::single_points({4, {{0, 1}, {1, 2}, {2, 0}, {3, 2}}});
  CHECK(points.articulation == std::vector{2});
  CHECK(points.bridges == std::vector{3});
}

TEST_CASE("parallel edges are not bridges, and loops have no effect") {
  const graph::SinglePoints points = graph::single_points({3, {{0, 1}, {1, 0}, {1, 2}, {2, 2}}});
  CHECK(points.articulation == std::vector{1});
  CHECK(points.bridges == std::vector{2});
  CHECK(graph::single_points({0, {}}).bridges.empty());
  CHECK(graph::single_points({2, {}}).articulation.empty());
}

TEST_CASE("random graphs, connected or not, with parallel edges") {
  std::mt19937 random(5);
  std::size_t articulation = 0, bridges = 0;
  for (int round = 0; round < test::cases(1000); ++round) {
    const int vertices = 1 + static_cast<int>(random() % 9U);
    const auto any = [&] { return static_cast<int>(random() % static_cast<unsigned>(vertices)); };
    graph::Graph graph{vertices, {}};
    for (auto edges = random() % 14U; edges > 0; --edges) graph.edges.emplace_back(any(), any());
    const graph::SinglePoints points = graph::single_points(graph), expected = by_removal(graph);
    CHECK(points.articulation == expected.articulation);
    CHECK(points.bridges == expected.bridges);
    articulation += expected.articulation.size();
    bridges += expected.bridges.size();
  }
  CHECK(articulation > 300);
  CHECK(bridges > 300);
}

TEST_CASE("a chain of 100,000 vertices needs no deep recursion") {
  graph::Graph chain{100'000, {}};
  for (int v = 1; v < chain.vertices; ++v) chain.edges.emplace_back(v - 1, v);
  const graph::SinglePoints points = graph::single_points(chain);
  CHECK(points.articulation.size() == 99'998);
  CHECK(points.bridges.size() == 99'999);
  chain.edges.emplace_back(99'999, 0);
  CHECK(graph::single_points(chain).articulation.empty());
  CHECK(graph::single_points(chain).bridges.empty());
}

}  // namespace planner::test::biconnected_test
