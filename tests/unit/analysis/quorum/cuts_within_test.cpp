// Compares the cut sets of limited size with all subsets.
#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/quorum/levels.hpp"
#include "planner/base/text/index.hpp"
#include "tests/support/brute_force.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::cuts_within_test {
namespace {

IdSets sets_within(IdSets sets, int within) {
  std::erase_if(sets, [&](const std::vector<std::string>& set) { return static_cast<int>(set.size()) > within; });
  return sets;
}

void check_within(const quorum::CutSets& found, const IdSets& all, int within) {
  const IdSets expected = sets_within(all, within);
  CHECK(found.within == within);
  CHECK(found.sets == expected);
  CHECK(found.count.decimal == std::to_string(expected.size()));
  CHECK(found.count.exact);
  CHECK_FALSE(found.truncated);
  CHECK(found.smallest == (expected.empty() ? std::nullopt : std::optional(static_cast<int>(expected[0].size()))));
}

}  // namespace

TEST_CASE("any two of many domains are counted and cut short, with the diagram and beyond its limits") {
  quorum::Limits without_diagram;
  without_diagram.diagram = 0;
  for (const int domains : {64, 65}) {
    std::vector<std::string> ids(at(domains));
    quorum::LevelDomains level{"zone", domains, {}, true};
    for (int i = 0; i < domains; ++i) level.domains.push_back({ids[at(i)] = std::to_string(100 + i), {i}});
    const quorum::Voters voters(domains, 2 * (domains - 2));
    REQUIRE(voters.fatal() == 2);
    for (const quorum::Limits& limits : {quorum::Limits(), without_diagram}) {
      const quorum::CutSets cuts = quorum::judge_level(level, voters, limits, 2).cut_sets;
      CHECK(cuts.count.exact);
      CHECK(cuts.count.decimal == std::to_string(domains * (domains - 1) / 2));
      CHECK(cuts.truncated);
      REQUIRE(cuts.sets.size() == 100);
      CHECK(cuts.sets[at(domains - 2)] == std::vector{ids.front(), ids.back()});
    }
  }
}

TEST_CASE("sets of limited size are the small ones among all sets") {
  std::mt19937 random(102);
  int overlapping = 0;
  for (int round = 0; round < test::cases(120); ++round) {
    model::Cluster cluster = random_layout(random, 10);
    if (round % 2 == 0) declare_at_random(cluster, random);
    const std::vector<model::NodeIndex> managers = model::managers_of(cluster.topology);
    const auto count = static_cast<int>(managers.size());
    const std::vector<quorum::Domain> domains = quorum::domains_of(cluster.topology, managers);
    const int within = 1 + any(random, 4);
    CAPTURE(within);
    for (const quorum::LevelDomains& level : quorum::by_level(cluster.topology, domains, count)) {
      overlapping += level.disjoint ? 0 : 1;
      const quorum::LevelQuorum bounded = quorum::judge_level(level, count, {}, within),
                                whole = quorum::judge_level(level, count);
      const IdSets all = brute_level(cluster, std::string(level.level)).cuts;
      if (sets_within(all, within).size() <= 100) check_within(bounded.cut_sets, all, within);
      CHECK(bounded.survives == whole.survives);
      CHECK(bounded.spare == whole.spare);
    }
    const IdSets mixed = brute_mixed(cluster);
    if (sets_within(mixed, within).size() <= 100)
      check_within(quorum::judge_mixed(domains, count, {}, within), mixed, within);
  }
  CHECK(overlapping > 5);
}

}  // namespace planner::test::cuts_within_test
