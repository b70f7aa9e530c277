#include "planner/base/graph/biconnected.hpp"

#include <doctest/doctest.h>

#include <random>

#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::components_test {

TEST_CASE("components are numbered by their lowest vertex") {
  CHECK(graph::components({0, {}}).empty());
  CHECK(graph::components({3, {}}) == std::vector{0, 1, 2});
  CHECK(graph::components({6, {{5, 1}, {4, 2}, {2, 4}, {3, 3}}}) == std::vector{0, 1, 2, 3, 2, 1});
  CHECK(graph::components({4, {{3, 0}, {1, 2}, {2, 3}}}) == std::vector{0, 0, 0, 0});
}

TEST_CASE("components of random graphs equal those found by spreading labels") {
  std::mt19937 random(11);
  for (int round = 0; round < test::cases(200); ++round) {
    const int vertices = 1 + static_cast<int>(random() % 10U);
    const auto any = [&] { return static_cast<int>(random() % static_cast<unsigned>(vertices)); };
    graph::Graph graph{vertices, {}};
    for (auto edges = random() % 12U; edges > 0; --edges) graph.edges.emplace_back(any(), any());
    std::vector<int> lowest;
    for (int v = 0; v < vertices; ++v) lowest.push_back(v);
    for (int times = 0; times < vertices; ++times)
      for (const auto& [a, b] : graph.edges) {
        int &x = lowest[at(a)], &y = lowest[at(b)];
        x = y = x < y ? x : y;
      }
    std::vector<int> number(at(vertices)), expected;
    int count = 0;
    for (int v = 0; v < vertices; ++v) {
      const auto root = at(lowest[at(v)]);
      if (root == at(v)) number[root] = count++;
      expected.push_back(number[root]);
    }
    CHECK(graph::components(graph) == expected);
  }
}

TEST_CASE("a chain of 100,000 vertices is one component") {
  graph::Graph chain{100'000, {}};
  for (int v = 1; v < chain.vertices; ++v) chain.edges.emplace_back(v, v - 1);
  CHECK(graph::components(chain) == std::vector<int>(100'000, 0));
}

}  // namespace planner::test::components_test
