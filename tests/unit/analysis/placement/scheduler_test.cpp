#include "planner/analysis/placement/scheduler.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/placement/orchestrator.hpp"
#include "tests/support/swarm_case.hpp"

namespace planner::test::scheduler_test {

using namespace planner::placement;

TEST_CASE("the final explanation covers every node, whatever was tried before") {
  std::vector<Node> nodes = workers_in({"a", "b", "c"}, 1);
  nodes.push_back(drained("m", {}));
  Service service = spread_service(5);
  service.max_per_node = 1;
  const Layout layout = make_layout(nodes, {service});
  for (int seed = 1; seed <= 100; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    create_service(state, api);
    check_invariants(state);
    CHECK(pending_tasks(state, api) == 2);
    CHECK(state.services[api].why ==
          "no suitable node (max replicas per node limit exceed; 1 node not available for new tasks)");
  }
}

TEST_CASE("a service that is scaled down stays evenly spread, and some of that is left to chance") {
  const Layout layout = make_layout(workers_in({"a", "b", "c"}, 2), {spread_service(24)});
  for (int seed = 1; seed <= 20; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    create_service(state, api);
    state.chose = false;
    scale_service(state, api, 13);
    check_invariants(state);
    CHECK(state.chose);
    const auto [least, most] = std::ranges::minmax(on_nodes(state));
    CHECK(least == 2);
    CHECK(most == 3);
  }
}

}  // namespace planner::test::scheduler_test
