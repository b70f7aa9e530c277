// Counts of a large Swarm, of which few are stored, against a plain list.
#include "planner/analysis/placement/task_counts.hpp"

#include <doctest/doctest.h>

#include <random>

namespace planner::test::task_counts_test {
namespace {

TEST_CASE("counts are those of a plain list, with tasks on few nodes and on many") {
  std::mt19937 random(3);
  for (const std::size_t nodes : {std::size_t{5}, std::size_t{5000}}) {
    placement::TaskCounts counts(nodes);
    std::vector<int> plain(nodes, 0);
    for (const std::size_t used : {std::size_t{5}, nodes}) {  // the first nodes alone, then all
      for (int step = 0; step < 300; ++step) {
        const std::size_t node = random() % used;
        const int change = plain[node] > 0 && random() % 2 == 0 ? -1 : 1;
        counts.add(placement::NodeIndex(node), change);
        plain[node] += change;
      }
      std::vector<int> visited(nodes, 0);
      placement::NodeIndex last;
      counts.for_each([&](placement::NodeIndex node, int tasks) {
        CHECK(tasks != 0);
        CHECK(node >= last);
        last = node;
        visited[at(node.value())] = tasks;
      });
      CHECK(visited == plain);
      for (std::size_t node = 0; node < nodes; ++node)
        if (counts[placement::NodeIndex(node)] != plain[node]) FAIL_CHECK("node " << node);
    }
  }
}

}  // namespace
}  // namespace planner::test::task_counts_test
