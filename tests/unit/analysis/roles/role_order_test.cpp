// These tests compare the order of role changes with an independent search over all sets of individual nodes.
#include "planner/analysis/roles/role_order.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <random>
#include <set>

#include "tests/support/random_cases.hpp"

namespace planner::test::role_order_test {
namespace {

using roles::Machine;
using Set = unsigned;             // Each machine has one bit.
using Cost = std::array<int, 2>;  // A cost counts the exposed states, then the changes.

class EverySet {
 public:
  explicit EverySet(const std::vector<Machine>& machines) : count_(machines.size()) {
    for (std::size_t i = 0; i < machines.size(); ++i) {
      const Set bit = 1U << i;
      for (const int domain : machines[i].domains) domains_[domain] |= bit;
      if (machines[i].before) from |= bit;
      if (machines[i].after) to |= bit;
      if (machines[i].lost) lost |= bit;
      if (machines[i].after || machines[i].spare || (machines[i].before && !machines[i].lost)) usable |= bit;
    }
  }

  /// Returns true if there are too few managers, or if one domain's loss would break the quorum now but neither before
  /// nor after the migration. The members in `down` cannot vote.
  bool exposed(Set members, Set down) const {
    if (std::popcount(members) < std::min({3, std::popcount(from), std::popcount(to)})) return true;
    return std::ranges::any_of(domains_, [&](const auto& domain) {
      return fatal(members, down | domain.second) && !fatal(from, lost | domain.second) && !fatal(to, domain.second);
    });
  }

  /// Returns the lowest cost, counted from the moment when all lost managers have been removed.
  Cost best() const {
    std::set<std::pair<Cost, Set>> open{{{0, 0}, from & ~lost}};
    std::vector<bool> done(1U << count_);
    for (;;) {
      const auto [cost, members] = open.extract(open.begin()).value();
      if (members == to) return cost;
      if (done[members]) continue;
      done[members] = true;
      for (std::size_t i = 0; i < count_; ++i)
        if (const Set next = members ^ (1U << i); next != 0 && (next & ~usable) == 0 && !done[next])
          open.insert({{cost[0] + (exposed(next, 0) ? 1 : 0), cost[1] + 1}, next});
    }
  }

  /// Checks that each change is possible, and returns the cost in the terms of `best`.
  Cost replay(const std::vector<roles::RoleChange>& changes) const {
    Set members = from, down = lost;
    Cost cost{0, 0};
    for (const roles::RoleChange& change : changes) {
      const Set bit = 1U << change.machine;
      REQUIRE(change.promote == ((members & bit) == 0));
      REQUIRE((down == 0 ? usable & bit : down & bit) != 0);
      members ^= bit;
      REQUIRE(members != 0);
      if (down == 0) cost = {cost[0] + (exposed(members, 0) ? 1 : 0), cost[1] + 1};
      down &= ~bit;
    }
    REQUIRE(members == to);
    return cost;
  }

  Set from = 0, to = 0, lost = 0, usable = 0;

 private:
  static bool fatal(Set members, Set gone) { return 2 * std::popcount(members & ~gone) <= std::popcount(members); }

  std::size_t count_;
  std::map<int, Set> domains_;
};

/// Returns machines in random regions, zones and racks. Providers may cut across those domains.
std::vector<Machine> random_machines(std::mt19937& random) {
  const auto below = [&](int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); };
  const int zones = 2 + below(4), regions = 1 + below(4), providers = below(2) * (2 + below(3));
  std::vector<Machine> machines(static_cast<std::size_t>(7 + below(4)));
  for (std::size_t i = 0; i < machines.size(); ++i) {
    const int zone = below(4) == 0 ? below(zones) : static_cast<int>(i) % zones;
    machines[i].domains = {zone, 10 + zone % regions, 20 + 2 * zone + below(2)};
    if (providers > 0) machines[i].domains.push_back(40 + below(providers));
  }
  for (bool Machine::*role : {&Machine::before, &Machine::after}) {
    const auto count = static_cast<std::size_t>(below(4) == 0 ? 1 + below(7) : 3 + 2 * below(2));
    const auto first = static_cast<std::size_t>(below(10));
    for (std::size_t i = 0; i < count; ++i) machines[(first + i) % machines.size()].*role = true;
  }
  int lost = below(4) == 0 ? (static_cast<int>(std::ranges::count(machines, true, &Machine::before)) - 1) / 2 : 0;
  bool led = false;
  for (Machine& machine : machines) {
    machine.spare = !machine.before && !machine.after && below(4) > 0;
    machine.lost = machine.before && below(2) == 0 && lost-- > 0;
    machine.leader = machine.before && !machine.lost && !led && below(2) == 0;
    led = led || machine.leader;
  }
  return machines;
}

/// The managers are replaced in `zones` zones, one in each, and each zone has a spare node.
std::vector<Machine> all_replaced(int zones) {
  std::vector<Machine> machines;
  for (int zone = 0; zone < zones; ++zone)
    machines.insert(machines.end(), {{{zone}, true, false}, {{zone}, false, true}, {{zone}, false, false, true}});
  return machines;
}

}  // namespace

TEST_CASE("the order of role changes has the fewest exposed states, then the fewest changes") {
  int exposed = 0, detours = 0, with_lost = 0;
  for (int seed = 0; seed < cases(1500); ++seed) {
    CAPTURE(seed);
    std::mt19937 random(static_cast<unsigned>(seed));
    const std::vector<Machine> machines = random_machines(random);
    const EverySet oracle(machines);
    const roles::RoleOrder order = roles::order_roles(machines, roles::Detours::allowed);
    const Cost cost = oracle.replay(order.changes);
    REQUIRE(order.proved == roles::Proved::fewest_changes);
    REQUIRE(cost == oracle.best());
    if (oracle.lost == 0) REQUIRE(roles::count_exposed(machines, order.changes) == cost[0]);
    const int direct = std::popcount((oracle.from & ~oracle.lost) ^ oracle.to);
    REQUIRE(oracle.replay(roles::order_roles(machines, roles::Detours::none).changes)[1] == direct);
    exposed += cost[0] > 0 ? 1 : 0;
    detours += cost[1] > direct ? 1 : 0;
    with_lost += oracle.lost != 0 ? 1 : 0;
  }
  CHECK(std::min({exposed, detours, with_lost}) > 20);
}

TEST_CASE("the leader is the last manager to be demoted") {
  for (std::size_t leader = 0; leader < 15; leader += 3) {
    std::vector<Machine> machines = all_replaced(5);
    machines[leader].leader = true;
    const std::vector<roles::RoleChange> changes = roles::order_roles(machines, roles::Detours::allowed).changes;
    REQUIRE(changes.size() == 10);
    CHECK(changes.back().machine == leader);
  }
}

TEST_CASE("at its limit the search still returns a valid order, and says that it is not proved") {
  const std::vector<Machine> machines = all_replaced(3);
  const roles::RoleOrder order = roles::order_roles(machines, roles::Detours::allowed, 1);
  CHECK(order.proved == roles::Proved::nothing);
  CHECK(EverySet(machines).replay(order.changes)[1] == 6);
}

TEST_CASE("a thousand workers do not take the search to its limit") {
  for (int seed = 0; seed < cases(40); ++seed) {
    CAPTURE(seed);
    std::mt19937 random(static_cast<unsigned>(seed));
    const int zones = std::array{3, 4, 8, 24}[random() % 4], regions = 3 + seed % 6, providers = 3 + seed % 2;
    std::vector<Machine> machines(1000);
    for (int i = 0; i < 1000; ++i) {
      const int zone = i % zones;
      machines[static_cast<std::size_t>(i)].domains = {zone, 30 + zone % regions, 40 + zone / 2 % providers,
                                                       50 + i % (4 * zones)};
    }
    const std::size_t first = random() % 20, after = 3 + 2 * (random() % 3);
    for (std::size_t i = 0; i < 7; ++i) machines[i].before = true;
    for (std::size_t i = 0; i < after; ++i) machines[first + i].after = true;
    machines[random() % 7].leader = true;
    for (Machine& machine : machines) machine.spare = !machine.before && !machine.after;
    CHECK(roles::order_roles(machines, roles::Detours::allowed).proved == roles::Proved::fewest_changes);
  }
}

}  // namespace planner::test::role_order_test
