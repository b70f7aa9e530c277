#include "planner/analysis/stops/reboot_order.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/stops/maintenance.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::reboot_order_test {
namespace {

/// Three zones with a manager and four workers each; a worker has room for one task.
stops::RebootOrder order_of(int replicas) {
  std::string text = "[fra]\n";
  for (const char zone : {'a', 'b', 'c'})
    text += fmt::format("{} = {{ managers = 1, workers = {{ count = 4, cpus = 4 }} }}\n", zone);
  text += fmt::format("[services.api]\nimage = \"x\"\nreplicas = {}\nreserve = {{ cpus = 3 }}\n", replicas);
  const layout::Reading reading = read_with_services(text, "spec.toml");
  REQUIRE(reading.cluster.has_value());
  const model::Cluster& cluster = *reading.cluster;
  const stackfile::Stack stack = stackfile::make_stack(cluster);
  stops::StopCheck check(migration::Side{"spec.toml", cluster, stack});
  stops::RebootOrder order = stops::reboot_order(check);
  std::set<int> nodes;
  for (const stops::RebootBatch& batch : order.batches)
    for (const model::NodeIndex node : batch.nodes) CHECK(nodes.insert(node.value()).second);
  CHECK(nodes.size() == cluster.topology.nodes.size());
  return order;
}

}  // namespace

TEST_CASE("every node is rebooted once, in batches as large as the free room") {
  for (int room = 1; room <= 5; ++room) {
    CAPTURE(room);
    std::vector<int> sizes;
    for (const stops::RebootBatch& batch : order_of(12 - room).batches) {
      CHECK(batch.services);
      sizes.push_back(static_cast<int>(batch.nodes.size()));
    }
    std::vector<int> expected{1, 1, 1};  // the managers
    for (int zone = 0; zone < 3; ++zone)
      for (int left = 4; left > 0; left -= room) expected.push_back(std::min(left, room));
    CHECK(sizes == expected);
  }
}

TEST_CASE("without free room the workers are rebooted one by one, and a service stops meanwhile") {
  const stops::RebootOrder order = order_of(12);
  REQUIRE(order.batches.size() == 15);
  for (std::size_t i = 0; i < order.batches.size(); ++i) CHECK(order.batches[i].services == (i < 3));
}

}  // namespace planner::test::reboot_order_test
