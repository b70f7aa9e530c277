// An edge of a random graph leads backward only if its end reaches its start.
#include "planner/base/graph/forward_order.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <random>

#include "planner/base/graph/reachable.hpp"
#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::forward_order_test {

TEST_CASE("a cycle is entered from the lowest vertex that reaches it") {
  CHECK(graph::forward_order({3, {{1, 2}, {2, 1}, {0, 2}}}) == std::vector{0, 2, 1});
  CHECK(graph::forward_order({}).empty());
}

TEST_CASE("only an edge that closes a cycle leads backward") {
  std::mt19937 chance(1);
  for (int round = 0; round < cases(300); ++round) {
    graph::Graph directed{1 + static_cast<int>(chance() % 9), {}};
    const auto any = [&] { return static_cast<int>(chance() % at(directed.vertices)); };
    for (auto edges = chance() % 14; edges > 0; --edges) directed.edges.push_back({any(), any()});
    const std::vector<int> order = graph::forward_order(directed);
    for (int vertex = 0; vertex < directed.vertices; ++vertex) REQUIRE(std::ranges::count(order, vertex) == 1);
    for (const auto& [from, to] : directed.edges)
      if (std::ranges::find(order, to) < std::ranges::find(order, from))
        CHECK(graph::DirectedGraph(directed).search_from(std::span(&to, 1))[at(from)] >= 0);
  }
}

}  // namespace planner::test::forward_order_test
