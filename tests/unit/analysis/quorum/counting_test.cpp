// Counts too large to list, compared with closed forms; and results at the limit of steps.
#include "planner/analysis/quorum/counting.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/analysis/quorum/levels.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::counting_test {
namespace {

// Decimal numbers of any length, least significant digit first, with addition only.
std::string sum(const std::string& a, const std::string& b) {
  std::string result;
  int carry = 0;
  for (std::size_t i = 0; i < std::max(a.size(), b.size()) || carry > 0; ++i) {
    const int digits = (i < a.size() ? a[i] - '0' : 0) + (i < b.size() ? b[i] - '0' : 0) + carry;
    result.push_back(static_cast<char>('0' + digits % 10));
    carry = digits / 10;
  }
  return result;
}

// n over k by Pascal's triangle, with additions only.
std::string pascal(std::size_t n, std::size_t k, const std::string& more = "") {
  std::vector<std::string> row(k + 1);
  row[0] = "1";
  for (std::size_t i = 0; i < n; ++i)
    for (std::size_t j = std::min(k, i + 1); j > 0; --j) row[j] = sum(row[j], row[j - 1]);
  const std::string result = sum(row[k], more);
  return {result.rbegin(), result.rend()};
}

std::vector<ZoneLine> zones(int regions, int zones_each, int managers) {
  std::vector<ZoneLine> lines;
  for (int region = 0; region < regions; ++region)
    for (int zone = 0; zone < zones_each; ++zone)
      lines.push_back({"r" + std::to_string(region) + ".z" + std::to_string(zone), managers});
  return lines;
}

}  // namespace

TEST_CASE("two hundred zones with one manager each: a binomial coefficient") {
  const auto quorum = links::analyse_quorum(layout(zones(1, 200, 1)));
  const std::string expected = pascal(200, 100);
  for (const char* level : {"zone", "node"}) {
    const quorum::LevelQuorum& judged = *quorum::find_level(*quorum, level);
    CHECK(judged.survives == 99);
    CHECK(judged.cut_sets.smallest == 100);
    CHECK(judged.cut_sets.count.decimal == expected);
    CHECK(judged.cut_sets.count.exact);
    CHECK(judged.cut_sets.sets.size() == 100);
    CHECK(judged.cut_sets.truncated);
    REQUIRE(judged.losses.size() == 64);
    CHECK(judged.losses[61].lost == 62);
    CHECK(judged.losses[62].lost == 99);
    CHECK(judged.losses[62].least_left == 101);
    CHECK(judged.losses[62].fatal.decimal == "0");
    CHECK(judged.losses[63].lost == 100);
    CHECK(judged.losses[63].fatal.decimal == expected);
    CHECK(judged.losses[63].total.decimal == expected);
  }
  CHECK(quorum->mixed.count.decimal == pascal(200, 100, "1"));
  CHECK(quorum->mixed.sets.front() == std::vector<std::string>{"r0"});
}

TEST_CASE("regions with equal zones: the mixed count is a sum of products of binomials") {
  // 20 regions of 3 zones with one manager, T = 30. A set of r complete regions and one or two zones of others has
  // exactly 30 managers. With a zone in the set, that zone is the lightest element; without one, the set has ten
  // regions.
  const auto quorum = links::analyse_quorum(layout(zones(20, 3, 1)));
  const auto choose_small = [](int n, int k) {
    std::uint64_t ways = 1;
    for (int i = 1; i <= k; ++i) ways = ways * static_cast<std::uint64_t>(n - k + i) / static_cast<std::uint64_t>(i);
    return ways;
  };
  std::uint64_t expected = 0;
  for (int r = 0; r <= 10; ++r)
    for (int two = 0; r + two <= 20; ++two) {
      const int one = 30 - 3 * r - 2 * two;
      if (one < 0 || r + two + one > 20) continue;
      std::uint64_t ways = choose_small(20, r) * choose_small(20 - r, two) * choose_small(20 - r - two, one);
      for (int i = 0; i < two + one; ++i) ways *= 3;
      expected += ways;
    }
  CHECK(quorum->mixed.count.decimal == std::to_string(expected));
  CHECK(quorum->mixed.smallest == 10);
  CHECK(quorum::find_level(*quorum, "region")->cut_sets.count.decimal == "184756");
}

TEST_CASE("cuts of four hundred managers are counted exactly") {
  const auto quorum = links::analyse_quorum(layout(zones(10, 20, 2)));
  const std::string nodes = pascal(400, 200);
  CHECK(quorum::find_level(*quorum, "node")->cut_sets.count.decimal == nodes);
  CHECK(quorum::find_level(*quorum, "zone")->cut_sets.count.decimal == pascal(200, 100));
  CHECK(quorum::find_level(*quorum, "region")->cut_sets.count.decimal == "252");
  CHECK(quorum->mixed.count.exact);
  CHECK(quorum->mixed.smallest == 5);
  CHECK(quorum->mixed.sets.size() == 100);
}

TEST_CASE("workers do not change the figures of the managers") {
  std::vector<ZoneLine> lines = zones(3, 4, 1);
  const auto without = links::analyse_quorum(layout(lines));
  for (ZoneLine& line : lines) line.workers = 800;
  const auto with = links::analyse_quorum(layout(lines));
  CHECK(with->mixed.sets == without->mixed.sets);
  CHECK(quorum::find_level(*with, "node")->cut_sets.count.decimal == "924");
  CHECK(quorum::find_level(*with, "node")->domains == 9612);
  CHECK(quorum::find_level(*with, "node")->losses.back().fatal.decimal == "924");
  CHECK(quorum::find_level(*with, "node")->losses.back().most_left == 12);
}

TEST_CASE("at its limit a count reports that it is not exact") {
  const std::vector<int> weights = {3, 2, 2, 1, 1, 1};
  CHECK(quorum::count_cuts(weights, 5).exact);
  CHECK_FALSE(quorum::count_cuts(weights, 5, 10).exact);
  CHECK_FALSE(quorum::choose(100, 50, 10).exact);
  CHECK_FALSE(quorum::count_first_fatal(weights, 2, 5, 5).exact);
  CHECK(quorum::count_first_fatal(weights, 2, 5).decimal == "2");
  std::vector<quorum::NestedDomain> nested;
  for (int i = 0; i < 6; ++i) nested.push_back({"z", weights[at(i)], std::nullopt, {}, false});
  CHECK(quorum::count_cuts(nested, 5).decimal == quorum::count_cuts(weights, 5).decimal);
  CHECK_FALSE(quorum::count_cuts(nested, 5, 10).exact);
}

TEST_CASE("a level and a mix that reach a limit give a bound, and the analysis continues") {
  const model::Cluster cluster = layout(zones(4, 9, 1));
  const std::vector<model::NodeIndex> managers = model::managers_of(cluster.topology);
  const std::vector<quorum::Domain> domains = quorum::domains_of(cluster.topology, managers);
  quorum::Limits limits;
  limits.counting = 100;
  const quorum::CutSets mixed = quorum::judge_mixed(domains, 36, limits);
  CHECK(mixed.smallest == 2);
  CHECK_FALSE(mixed.count.exact);
  CHECK(mixed.count.decimal == std::to_string(mixed.sets.size()));
  CHECK(mixed.truncated);
  limits.listing = 0;
  const quorum::LevelQuorum zone =
      quorum::judge_level(quorum::by_level(cluster.topology, domains, 36).at(1), 36, limits);
  CHECK(zone.survives == 17);
  CHECK(zone.cut_sets.smallest == 18);
  CHECK_FALSE(zone.cut_sets.count.exact);
  CHECK(zone.cut_sets.count.decimal == "1");
  CHECK(zone.cut_sets.sets.empty());
  CHECK(zone.cut_sets.truncated);
  CHECK_FALSE(zone.losses.back().fatal.exact);
  CHECK(zone.losses.back().least_left == 18);
}

TEST_CASE("a complete listing gives an exact count, even if counting hit a limit") {
  const model::Cluster cluster = layout(zones(3, 1, 2));
  const std::vector<quorum::Domain> domains =
      quorum::domains_of(cluster.topology, model::managers_of(cluster.topology));
  quorum::Limits limits;
  limits.counting = 0;
  const quorum::CutSets mixed = quorum::judge_mixed(domains, 6, limits);
  CHECK(mixed.count.exact);
  CHECK(mixed.count.decimal == "3");
  CHECK_FALSE(mixed.truncated);
}

}  // namespace planner::test::counting_test
