// Compares the spread of additional nodes with a search of all spreads.
#include "planner/analysis/capacity/more_nodes.hpp"

#include <doctest/doctest.h>

#include <numeric>

namespace planner::test::more_nodes_test {
namespace {

using capacity::NodesLacking;
using Counts = std::vector<std::int64_t>;

std::int64_t sum_of(const Counts& added) { return std::accumulate(added.begin(), added.end(), std::int64_t{0}); }

bool is_enough(const std::vector<NodesLacking>& domains, const Counts& added) {
  for (std::size_t i = 0; i < domains.size(); ++i)
    if (sum_of(added) - added[i] < domains[i].count || (added[i] > 0 && !domains[i].takes_nodes)) return false;
  return true;
}

/// Tries up to seven nodes in each of three domains.
std::optional<std::int64_t> fewest_nodes(const std::vector<NodesLacking>& domains) {
  std::optional<std::int64_t> fewest;
  for (std::int64_t digits = 0; digits < 512; ++digits) {
    const Counts added{digits % 8, digits / 8 % 8, digits / 64};
    if (is_enough(domains, added) && (!fewest || sum_of(added) < *fewest)) fewest = sum_of(added);
  }
  return fewest;
}

}  // namespace

TEST_CASE("additional nodes are enough after the loss of any one domain, and fewer are not") {
  const auto domain = [](int digit) { return NodesLacking{digit % 4, digit < 4}; };
  for (int digits = 0; digits < 512; ++digits) {
    CAPTURE(digits);
    const std::vector<NodesLacking> domains{domain(digits % 8), domain(digits / 8 % 8), domain(digits / 64)};
    const std::optional<Counts> added = capacity::spread_more_nodes(domains);
    const std::optional<std::int64_t> fewest = fewest_nodes(domains);
    REQUIRE(added.has_value() == fewest.has_value());
    if (!added) continue;
    CHECK(is_enough(domains, *added));
    CHECK(sum_of(*added) == *fewest);
  }
}

}  // namespace planner::test::more_nodes_test
