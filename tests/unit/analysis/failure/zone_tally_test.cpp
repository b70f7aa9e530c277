// Threads share the seeds of a forecast, so their tallies must add up to the one that a single thread would make.
#include "planner/analysis/failure/zone_tally.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::zone_tally_test {
namespace {

using failure::Phase;

void record_seeds(const failure::SwarmLayout& swarm, std::uint64_t first, std::uint64_t end,
                  failure::ZoneTally& tally) {
  for (std::uint64_t seed = first; seed < end; ++seed) {
    placement::State state = placement::start(swarm.layout, seed);
    for (const placement::ServiceIndex service : state.services.indices()) create_service(state, service);
    tally.note(Phase::before, state, {});
    tally.note_lost(state, true);
    nodes_fail(state, swarm.down);
    tally.note(Phase::after, state, {});
    nodes_return(state, swarm.down);
    tally.note(Phase::returned, state, {});
    for (const placement::ServiceIndex service : tally.skewed(state))
      force_update(state, service, placement::Order::stop_first);
    tally.note(Phase::mended, state, {});
  }
}

std::string words_of_all(const failure::Forecast& forecast) {
  std::string words;
  const auto add = [&](const failure::TaskRange& range) {
    words += fmt::format(" {}/{}/{}", range.min, range.mean, range.max);
  };
  for (const failure::ServiceForecast& service : forecast.services) {
    words += fmt::format("\n{} pending {} reasons {}", service.name, service.pending, service.why.size());
    for (const failure::TaskRange& range : {service.lost, service.cut_off, service.empty}) add(range);
    for (const failure::Moment& moment : {service.before, service.after, service.returned, service.mended}) {
      words += fmt::format(" uneven {}", moment.uneven);
      add(moment.running);
      for (const failure::TaskRange& zone : moment.zones) add(zone);
    }
  }
  for (const failure::ForceUpdate& update : forecast.mend) words += "\nupdate " + update.service;
  return words;
}

}  // namespace

TEST_CASE("two tallies add up to the tally of all their seeds") {
  const layout::Reading reading = read_with_services(
      "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1, workers = 2 }\n"
      "[services.web]\nimage = 'x:1'\nreplicas = 7\n[services.api]\nimage = 'x:1'\nreplicas = 4\n"
      "[services.wide]\nimage = 'x:1'\nreplicas = 5\nmax_per_node = 1\n",
      "spec.toml");
  REQUIRE(reading.cluster.has_value());
  const model::Cluster& cluster = *reading.cluster;
  const failure::FailureQuestion asked{{"fra.c"}, {}, {}};
  const failure::Failure lost = failure::read_failure(cluster.topology, asked).failure;
  const stackfile::Stack stack = stackfile::make_stack(cluster);
  const failure::SwarmLayout swarm = swarm_layout(cluster, stack, lost, simulate_failure(cluster, asked, lost));

  constexpr int kSeeds = 40;
  failure::ZoneTally whole(swarm, stack);
  record_seeds(swarm, 0, kSeeds, whole);
  REQUIRE_FALSE(whole.forecast(kSeeds).mend.empty());
  for (const std::uint64_t split : {0U, 1U, 17U, 40U}) {
    failure::ZoneTally first(swarm, stack), later(swarm, stack);
    record_seeds(swarm, 0, split, first);
    record_seeds(swarm, split, kSeeds, later);
    first.add(later);
    CHECK(words_of_all(first.forecast(kSeeds)) == words_of_all(whole.forecast(kSeeds)));
  }
}

}  // namespace planner::test::zone_tally_test
