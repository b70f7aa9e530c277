#include "planner/analysis/failure/losses.hpp"

#include <doctest/doctest.h>

#include "tests/support/layout.hpp"

namespace planner::test::losses_test {

TEST_CASE("the nodes left after a loss are those outside the domain, node by node") {
  model::Cluster cluster =
      test::layout({{"us.west.a", 0, 1, 0, 3}, {"us.west.b", 0, 2, 0, 0}, {"eu.north.a", 0, 0, 0, 4}});
  test::declare_domain(cluster, "provider", "provider.x", {"us.west.b", "eu.north.a"});
  // Counted by hand: 3 load balancers and 7 service hosts in all.
  struct Expected {
    const char* id;
    int lost_balancers, lost_services;
  };
  const std::vector<Expected> expected{{"us", 3, 3}, {"us.west", 3, 3},  {"us.west.a", 1, 3},  {"us.west.b", 2, 0},
                                       {"eu", 0, 4}, {"eu.north", 0, 4}, {"eu.north.a", 0, 4}, {"provider.x", 2, 4}};
  const std::vector<failure::DomainLoss> losses = failure::single_losses(cluster.topology);
  REQUIRE(losses.size() == expected.size());
  for (std::size_t i = 0; i < losses.size(); ++i) {
    const failure::DomainLoss& loss = losses[i];
    const auto& [id, balancers, services] = expected[i];
    CAPTURE(expected[i].id);
    CHECK(loss.domain == model::DomainIndex(i));
    CHECK(cluster.topology.domains[model::DomainIndex(i)].id == id);
    CHECK(loss.lost.loadbalancer == balancers);
    CHECK(loss.lost.service == services);
    CHECK(loss.lost.total() == balancers + services);
    CHECK(loss.left.loadbalancer == 3 - balancers);
    CHECK(loss.left.service == 7 - services);
    CHECK(loss.left.total() == 10 - balancers - services);
  }
}

TEST_CASE("traffic enters a zone through its own load balancers or an endpoint above it") {
  model::Cluster cluster =
      test::layout({{"us.west.a", 0, 1, 0, 3}, {"us.west.b", 0, 2, 0, 0}, {"eu.north.a", 0, 0, 0, 4}});
  const std::vector<failure::ZoneEntry> before = failure::zone_entries(cluster.topology);
  REQUIRE(before.size() == 2);
  CHECK(before[0].loadbalancers == 1);
  CHECK(before[0].services == 3);
  CHECK_FALSE(before[0].managed);
  CHECK(before[1].loadbalancers == 0);
  cluster.topology.places[model::PlaceIndex(0)].endpoint = "lb.example";  // the group us
  CHECK(failure::zone_entries(cluster.topology)[0].managed);
  CHECK_FALSE(failure::zone_entries(cluster.topology)[1].managed);
}

}  // namespace planner::test::losses_test
