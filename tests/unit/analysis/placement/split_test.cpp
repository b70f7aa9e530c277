// How a group of tasks is split over zones: compared with an oracle that tries every random choice; special cases.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <numeric>
#include <set>

#include "planner/base/text/index.hpp"
#include "tests/support/swarm_case.hpp"

namespace planner::test::split_test {

using namespace planner::placement;
using planner::at;
using Split = std::map<std::string, int>;

namespace {

const std::vector<std::string> kZones = {"a", "b", "c"};

/// `live` zones with one worker each, `dead` branches with one drained node each.
Layout zones_and_dead(int live, int dead, int replicas) {
  std::vector<Node> nodes;
  for (int i = 0; i < live; ++i) nodes.push_back(worker("w" + std::to_string(i), {{"zone", kZones[at(i)]}}));
  for (int i = 0; i < dead; ++i)
    nodes.push_back(drained("m" + std::to_string(i), {{"zone", "dead" + std::to_string(i)}}));
  return make_layout(nodes, {spread_service(replicas)});
}

bool even(const std::vector<int>& counts) {
  const auto [least, most] = std::ranges::minmax(counts);
  return most - least <= 1;
}

std::vector<int> live_counts(const Split& split) {
  std::vector<int> counts;
  for (const auto& [zone, count] : split)
    if (zone.rfind("dead", 0) != 0 && !zone.empty()) counts.push_back(count);
  return counts;
}

/// The exact probability of every split of a fresh service, derived from the rules alone: branches in slot order, one
/// case for each of the eight starts of an iteration. Branches from `live` on have no room.
struct Oracle {
  int live = 0, dead = 0, replicas = 0;
  std::map<std::vector<int>, double> chances;  // task counts of the live branches

  void all_orders() {
    std::vector<int> order(at(live + dead));
    std::iota(order.begin(), order.end(), 0);
    int orders = 1;
    for (int i = 2; i <= live + dead; ++i) orders *= i;
    do round(order, std::vector<int>(at(live), 0), {}, 0, 1.0 / orders);
    while (std::next_permutation(order.begin(), order.end()));
  }

  void round(const std::vector<int>& order, const std::vector<int>& counts, const std::vector<int>& full, int placed,
             double chance) {
    const int open = live + dead - static_cast<int>(full.size());
    if (placed == replicas || open == 0) {
      chances[counts] += chance;
      return;
    }
    for (std::size_t offset = 0; offset < 8; ++offset) {
      const std::size_t begin = offset < order.size() ? offset : 0;
      std::vector<int> now = counts, closed = full;
      int done = placed, extra = (replicas - placed) % open;
      const int share = (replicas - placed) / open;
      for (std::size_t i = 0; i < order.size(); ++i) {
        const int branch = order[(begin + i) % order.size()];
        if (std::ranges::count(full, branch) > 0 || share + (extra > 0 ? 1 : 0) == 0) continue;
        const int asked = share + (extra > 0 ? 1 : 0);
        const int got = branch >= live ? 0 : std::min(asked, replicas - done);
        if (got > 0) now[at(branch)] += got;
        done += got;
        if (got < asked)
          closed.push_back(branch);
        else if (extra > 0)
          --extra;
      }
      round(order, now, closed, done, chance / 8);
    }
  }

  double chance_of_even() const {
    double sum = 0;
    for (const auto& [counts, chance] : chances)
      if (even(counts)) sum += chance;
    return sum;
  }
};

Oracle oracle(int live, int dead, int replicas) {
  Oracle result{live, dead, replicas, {}};
  result.all_orders();
  return result;
}

/// Three zones of three workers, balanced; zone c fails.
std::map<Split, int> after_losing_c(int replicas, bool together) {
  const Layout layout = make_layout(workers_in(kZones, 3), {spread_service(replicas)});
  return splits_over(layout, 500, [&](State& state) {
    create_service(state, api);
    std::vector<NodeIndex> dying = {NodeIndex(6), NodeIndex(7), NodeIndex(8)};
    if (together) return nodes_fail(state, dying);
    state.random.shuffle(dying);
    for (const NodeIndex node : dying) nodes_fail(state, std::span(&node, 1));
  });
}

double share_of_even(const std::map<Split, int>& splits) {
  int all = 0, good = 0;
  for (const auto& [split, count] : splits) {
    std::vector<int> counts = live_counts(split);
    counts.pop_back();  // zone c is down
    all += count;
    if (even(counts)) good += count;
  }
  return 1.0 * good / all;
}

}  // namespace

TEST_CASE("the frequency of every split equals its exact probability") {
  constexpr int kSeeds = 1200;
  for (const std::pair<int, int>& zones :
       {std::pair(2, 0), std::pair(3, 0), std::pair(2, 1), std::pair(3, 1), std::pair(3, 2)})
    for (int replicas = 1; replicas <= 12; ++replicas) {
      const int live = zones.first, dead = zones.second;
      CAPTURE(live);
      CAPTURE(dead);
      CAPTURE(replicas);
      const std::map<std::vector<int>, double> exact = oracle(live, dead, replicas).chances;
      std::map<std::vector<int>, int> seen;
      const Layout layout = zones_and_dead(live, dead, replicas);
      for (const auto& [split, count] : splits_over(layout, kSeeds, [](State& state) { create_service(state, api); }))
        seen[live_counts(split)] += count;
      for (const auto& [counts, count] : seen) CHECK(exact.contains(counts));
      for (const auto& [counts, chance] : exact)
        CHECK(std::abs(1.0 * seen[counts] / kSeeds - chance) <
              5 * std::sqrt(chance * std::max(0.0, 1 - chance) / kSeeds) + 1e-9);
    }
}

TEST_CASE("branches without an eligible node: which numbers of replicas are split unevenly") {
  const std::map<std::pair<int, int>, std::vector<int>> uneven = {
      {{2, 0}, {}}, {{3, 0}, {}}, {{2, 1}, {4, 10}}, {{3, 1}, {5, 6, 9, 10}}, {{3, 2}, {6, 7, 11, 12}}, {{3, 3}, {}}};
  for (const auto& each : uneven) {
    const std::pair<int, int> shape = each.first;
    std::vector<int> found;
    for (int replicas = 2; replicas <= 12; ++replicas)
      if (oracle(shape.first, shape.second, replicas).chance_of_even() < 1 - 1e-9) found.push_back(replicas);
    CAPTURE(shape.first);
    CAPTURE(shape.second);
    CHECK(found == each.second);
  }
}

TEST_CASE("three zones and drained managers without a label, six replicas: rarely even") {
  // Measured on engines: 2/2/2 in 5 of 24 deploys, 1/2/3 in 19. 19 of the 28 nodes were drained, so their branch was
  // usually created first: 13/64; if it is last or in between, 17/64.
  std::vector<Node> nodes = workers_in(kZones, 3);
  for (int i = 0; i < 19; ++i) nodes.push_back(drained("m" + std::to_string(i), {}));
  const Layout layout = make_layout(nodes, {spread_service(6)});
  int even_ones = 0;
  for (const auto& [split, count] : splits_over(layout, 4000, [](State& state) { create_service(state, api); })) {
    std::vector<int> counts = live_counts(split);
    std::ranges::sort(counts);
    CHECK((counts == std::vector<int>{2, 2, 2} || counts == std::vector<int>{1, 2, 3}));
    if (even(counts)) even_ones += count;
  }
  CHECK(even_ones / 4000.0 > 0.19);
  CHECK(even_ones / 4000.0 < 0.27);
  for (Node& node : nodes)
    if (node.availability == Availability::drain) node.attributes.labels = {{"zone", "a"}};
  const auto labelled =
      splits_over(make_layout(nodes, {spread_service(6)}), 500, [](State& state) { create_service(state, api); });
  CHECK(labelled == std::map<Split, int>{{{{"a", 2}, {"b", 2}, {"c", 2}}, 500}});
}

TEST_CASE("after the loss of a zone, multiples of three stay even, other numbers not always") {
  for (const bool together : {true, false}) {
    for (const int replicas : {6, 9, 12}) CHECK(share_of_even(after_losing_c(replicas, together)) == 1);
    CHECK(share_of_even(after_losing_c(8, together)) < 0.95);
    CHECK(share_of_even(after_losing_c(8, together)) > 0.3);
  }
  CHECK(share_of_even(after_losing_c(4, true)) < 1);
}

TEST_CASE("a second round counts as if the first had placed nothing") {
  std::vector<Node> nodes = workers_in({"a", "b"}, 1);
  nodes.push_back(drained("c1", {{"zone", "c"}}));
  nodes[1].availability = Availability::pause;  // until a has its three tasks
  const Layout layout = make_layout(nodes, {spread_service(3)});
  const auto splits = splits_over(layout, 200, [](State& state) {
    create_service(state, api);
    const NodeIndex b1(1);
    set_availability(state, std::span(&b1, 1), Availability::active);
    scale_service(state, api, 9);
  });
  CHECK(splits == std::map<Split, int>{{{{"a", 3}, {"b", 6}, {"c", 0}}, 200}});
}

TEST_CASE("the first pass over the nodes of a leaf never goes back") {
  std::vector<Node> nodes = workers_in({"a"}, 3);
  nodes[0].availability = nodes[1].availability = Availability::pause;
  const Layout layout = make_layout(nodes, {spread_service(5)});
  for (int seed = 1; seed <= 100; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    create_service(state, api);
    set_availability(state, std::array{NodeIndex(0), NodeIndex(1)}, Availability::active);
    scale_service(state, api, 9);
    std::vector<int> counts = on_nodes(state);
    CHECK(counts[2] == 5);
    std::ranges::sort(counts);
    CHECK(counts == std::vector<int>{1, 3, 5});
  }
}

TEST_CASE("two levels of spread hang the scheduler before 28.3 after a loss and a return; one level never does") {
  // The case observed on engines 20.10, 26.1 (hang) and 28.5 (placed).
  std::vector<Node> nodes;
  for (const char* region : {"a", "b"})
    for (const char* zone : {"1", "2"})
      nodes.push_back(worker(std::string(region) + zone, {{"region", region}, {"zone", std::string(region) + zone}}));
  Service nested = spread_service(4), other = spread_service(1);
  nested.preferences = {"node.labels.region", "node.labels.zone"};
  const auto run = [](State& state) {
    create_service(state, api);
    const std::array away = {NodeIndex(0), NodeIndex(2)};
    set_availability(state, away, Availability::drain);
    set_availability(state, away, Availability::active);
    scale_service(state, api, 6);
    create_service(state, ServiceIndex(1));
  };
  int hung = 0, placed = 0, single = 0;
  const Layout old_engine = make_layout(nodes, {nested, other}, false),
               new_engine = make_layout(nodes, {nested, other});
  const Layout one_level = make_layout(nodes, {spread_service(4), other}, false);
  for (int seed = 1; seed <= 100; ++seed) {
    State state = start(old_engine, static_cast<std::uint64_t>(seed));
    run(state);
    hung += state.hung && pending_tasks(state, api) == 2 && pending_tasks(state, ServiceIndex(1)) == 1 ? 1 : 0;
    state = start(new_engine, static_cast<std::uint64_t>(seed));
    run(state);
    placed += !state.hung && pending_tasks(state, api) + pending_tasks(state, ServiceIndex(1)) == 0 ? 1 : 0;
    state = start(one_level, static_cast<std::uint64_t>(seed));
    run(state);
    single += state.hung ? 1 : 0;
  }
  CHECK(hung == 100);
  CHECK(placed == 100);
  CHECK(single == 0);
}

TEST_CASE("an iteration over a map of three starts with the first key in six of eight cases and wraps around") {
  planner::placement::Random random(1);
  const MapOrder order = map_order(3, random);
  std::map<std::vector<int>, int> walks;
  for (int i = 0; i < 8000; ++i) {
    std::vector<int> keys = order.keys;
    std::rotate(keys.begin(), keys.begin() + start_of_walk(order, random), keys.end());
    ++walks[keys];
  }
  CHECK(walks.size() == 3);
  CHECK(std::abs(walks[{0, 1, 2}] - 6000) < 250);
  CHECK(std::abs(walks[{1, 2, 0}] - 1000) < 200);
  CHECK(std::abs(walks[{2, 0, 1}] - 1000) < 200);
}

TEST_CASE("a start-first update: old tasks that stop late occupy the room for the next ones") {
  // Observed on 28.5.2, on a busy machine: 8 tasks of 0.6 CPUs on four nodes with 2 ended as 3/3/1/1.
  std::vector<Node> nodes = workers_in({"a", "b", "c", "d"}, 1);
  for (Node& node : nodes) node.nano_cpus = 2'000'000'000;
  Service service = spread_service(8);
  service.preferences.clear();
  service.nano_cpus = 600'000'000;
  service.start_first = true;
  std::set<std::vector<int>> seen;
  const auto updated = [](State& state) {
    create_service(state, api);
    force_update(state, api);
  };
  for (const auto& [split, count] : splits_over(make_layout(nodes, {service}), 4000, updated)) {
    std::vector<int> counts = live_counts(split);
    std::ranges::sort(counts);
    seen.insert(counts);
  }
  CHECK(seen.contains({1, 1, 3, 3}));
  CHECK(seen.contains({1, 2, 2, 3}));
  CHECK(seen.contains({2, 2, 2, 2}));
  CHECK(std::ranges::all_of(seen, [](const std::vector<int>& counts) { return counts.back() <= 3; }));  // 1.8 CPUs
}

}  // namespace planner::test::split_test
