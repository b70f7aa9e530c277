// Single points of failure, losses that leave no spare, and managers that add no tolerance, by trying each.
#include "planner/analysis/quorum/one_away.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/brute_reach.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/random_spec.hpp"

namespace planner::test::one_away_test {
namespace {

/// Without the managers in `demoted`: how many domains of a level may be lost in any combination. The majority is that
/// of the remaining managers.
int survived(const model::Cluster& cluster, const std::string& level, const std::set<model::NodeIndex>& demoted) {
  const std::vector<model::NodeIndex> managers = all_managers(cluster);
  const auto voters = static_cast<int>(managers.size() - demoted.size());
  const int majority = half_and_one(voters);
  int domains = 0;
  for (const model::FailureDomain& domain : cluster.topology.domains) domains += domain.level == level ? 1 : 0;
  if (level == "node") domains = voters;
  Down before;
  before.nodes = demoted;
  for (int lost = 1; lost <= domains; ++lost) {
    bool kept = true;
    for_each_loss(cluster, {{{level, lost}}, false, {}}, before,
                  [&](const Down& down) { kept = kept && heaviest_side(cluster, down) >= majority; });
    if (!kept) return lost - 1;
  }
  return domains;
}

bool buys_nothing(const model::Cluster& cluster, model::NodeIndex manager) {
  return std::ranges::all_of(cluster.topology.levels, [&](const std::string& level) {
    return survived(cluster, level, {manager}) >= survived(cluster, level, {});
  });
}

void check(const model::Cluster& cluster) {
  const auto quorum = links::analyse_quorum(cluster);
  REQUIRE(quorum);
  const quorum::OneAway found = quorum::find_one_away(cluster, *quorum);
  std::vector<std::string> fatal, last_straw;
  for (const model::FailureDomain& domain : cluster.topology.domains) {
    Down down;
    take_domain(cluster, domain, down);
    const int left = heaviest_side(cluster, down);
    if (left < quorum->majority) fatal.push_back(domain.id);
    if (left == quorum->majority && left < quorum->managers) last_straw.push_back(domain.id);
  }
  for (const model::NodeIndex manager : all_managers(cluster))
    if (heaviest_side(cluster, {{manager}, {}, {}, {}}) < quorum->majority)
      fatal.push_back(cluster.topology.nodes[manager].id);
  CHECK(found.fatal == fatal);
  CHECK(found.last_straw == last_straw);
}

}  // namespace

TEST_CASE("single points of failure and losses that leave no spare, without links") {
  std::mt19937 random(81);
  for (int round = 0; round < test::cases(200); ++round) {
    const RandomSpec spec = random_spec(random, {.groups = true, .racks = true, .edges = true, .domains = true});
    CAPTURE(spec.text);
    check(spec.cluster);
  }
}

TEST_CASE("single points of failure and losses that leave no spare, with links") {
  std::mt19937 random(82);
  for (int round = 0; round < test::cases(200); ++round) {
    const RandomSpec spec = random_spec(
        random, {.hub = true, .links = true, .groups = true, .edges = true, .domains = true, .workers = false});
    CAPTURE(spec.text);
    check(spec.cluster);
  }
}

TEST_CASE("a manager adds no tolerance if every level survives as much without it") {
  std::mt19937 random(83);
  int nothing = 0, something = 0;
  for (int round = 0; round < test::cases(150); ++round) {
    const RandomSpec spec = random_spec(random, {.links = round % 2 == 0,
                                                 .racks = true,
                                                 .domains = round % 3 == 0,
                                                 .workers = false,
                                                 .most_managers = 6,
                                                 .most_regions = 3});
    CAPTURE(spec.text);
    const auto quorum = links::analyse_quorum(spec.cluster);
    if (quorum->managers < 2) continue;
    std::set<model::PlaceIndex> places;
    for (const model::NodeIndex manager : all_managers(spec.cluster))
      if (buys_nothing(spec.cluster, manager)) places.insert(home_of(spec.cluster, manager));
    std::vector<std::string> expected;
    for (const model::PlaceIndex place : places) expected.push_back(spec.cluster.topology.places[place].id);
    CHECK(quorum::find_one_away(spec.cluster, *quorum).buys_nothing == expected);
    (expected.empty() ? something : nothing) += 1;
  }
  CHECK(nothing > 10);
  CHECK(something > 5);
}

}  // namespace planner::test::one_away_test
