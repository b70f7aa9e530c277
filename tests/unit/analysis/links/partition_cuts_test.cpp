// Compares link cuts and mixed cuts with every subset.
#include "planner/analysis/links/partition_cuts.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/links/cut_model.hpp"
#include "planner/analysis/links/small_cuts.hpp"
#include "planner/analysis/quorum/listing.hpp"
#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/analysis/links/brute_routing.hpp"

namespace planner::test::partition_cuts_test {
namespace {

using Cuts = std::vector<std::vector<links::RoutingElement>>;

int below(std::mt19937& random, int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); }

void check_equal(const links::PartitionCuts& cuts, const Cuts& expected) {
  CHECK(cuts.count.exact);
  CHECK(cuts.count.decimal == std::to_string(expected.size()));
  CHECK(cuts.smallest == (expected.empty() ? std::nullopt : std::optional(static_cast<int>(expected[0].size()))));
  const std::size_t listed = std::min(expected.size(), quorum::kListedSets);
  CHECK(cuts.truncated == (listed < expected.size()));
  CHECK(cuts.sets == Cuts(expected.begin(), expected.begin() + static_cast<std::ptrdiff_t>(listed)));
}

// Calls the search for small sets, normally used above 24 elements, with fewer.
void check_search(const NamedRouting& named, bool sites_fail, int within, const Cuts& all) {
  const links::CutModel model = links::cut_model(named.routing, named.names(), sites_fail);
  if (!model.held) return;
  const links::FoundCuts found = links::cuts_by_search(model, within, links::kPartitionSteps);
  CHECK(found.complete);
  CHECK(found.sizes_done == within);
  Cuts listed, expected;
  for (const std::vector<int>& set : found.listed) {
    listed.emplace_back();
    for (const int element : set) listed.back().push_back(model.elements[at(element)]);
  }
  const auto small =
      std::ranges::count_if(all, [&](const auto& set) { return static_cast<int>(set.size()) <= within; });
  CHECK(found.count == static_cast<std::uint64_t>(small));
  for (const auto& set : all)
    if (static_cast<int>(set.size()) <= within && expected.size() < quorum::kListedSets) expected.push_back(set);
  CHECK(listed == expected);
}

NamedRouting any_routing(std::mt19937& random, int sites, int links) {
  const auto rather_many = [&](int most) { return std::max(below(random, most + 1), below(random, most + 1)); };
  return random_routing(random, std::max(1, rather_many(sites)), rather_many(links), std::max(1, rather_many(9)));
}

// 24 links: a ring with chords, one of which is two links that fail together. It has many cuts of two and three.
NamedRouting ring_with_chords(std::mt19937& random) {
  const int sites = 14 + below(random, 9);
  NamedRouting named = random_routing(random, sites, 24, sites + below(random, 5));
  for (int link = 0; link < 24; ++link) {
    const auto any_join = [&] {
      const int from = below(random, sites);
      return links::Join{from, (from + 1 + below(random, sites - 1)) % sites};
    };
    auto& joins = named.routing.links[at(link)].joins;
    joins = {link < sites ? links::Join{link, (link + 1) % sites} : any_join()};
    if (link == 23) joins.push_back(any_join());
  }
  return named;
}

}  // namespace

TEST_CASE("link cuts of random routings equal brute force, by diagram and by search, all sizes and limited ones") {
  std::mt19937 random(1);
  std::size_t found = 0, large = 0;
  for (int round = 0; round < test::cases(600); ++round) {
    const NamedRouting named = any_routing(random, 7, 9);
    const Cuts all = brute_cuts(named, false, 9);
    check_equal(links::link_cuts(named.routing, named.names()), all);
    const int within = below(random, 5);
    const links::PartitionCuts some = links::link_cuts(named.routing, named.names(), {within, links::kPartitionSteps});
    CHECK(some.within == within);
    check_equal(some, brute_cuts(named, false, within));
    for (int size = 1; size <= links::kCutSize; ++size) check_search(named, false, size, all);
    found += all.size();
    large += at(std::ranges::count_if(all, [](const auto& set) { return set.size() >= 3; }));
  }
  CHECK(found > 700);
  CHECK(large > 400);
}

TEST_CASE("mixed cuts of random routings equal brute force, by diagram and by search, all sizes and limited ones") {
  std::mt19937 random(2);
  std::size_t found = 0;
  for (int round = 0; round < test::cases(120); ++round) {
    const NamedRouting named = round < 3 ? random_routing(random, 6, 9, 9) : any_routing(random, 5, 6);
    const Cuts all = brute_cuts(named, true, 16);
    check_equal(links::mixed_cuts(named.routing, named.names()), all);
    const int within = below(random, 5);
    check_equal(links::mixed_cuts(named.routing, named.names(), {within, links::kPartitionSteps}),
                brute_cuts(named, true, within));
    for (int size = 1; size <= links::kCutSize; ++size) check_search(named, true, size, all);
    found += all.size();
  }
  CHECK(found > 300);
}

TEST_CASE("a ring of four with one manager each") {
  const std::vector<std::string> sites = {"d", "c", "b", "a"};
  const std::vector<std::array<std::string, 2>> links = {{"d", "c"}, {"c", "b"}, {"b", "a"}, {"a", "d"}};
  const links::Routing routing{
      4, {0, 1, 2, 3}, {0, 1, 2, 3}, {{{{0, 1}}, 0}, {{{1, 2}}, 0}, {{{2, 3}}, 0}, {{{3, 0}}, 0}}};
  const links::PartitionCuts by_links = links::link_cuts(routing, {sites, links});
  CHECK(by_links.smallest == 2);
  CHECK(by_links.count.decimal == "2");
  const auto link = [](int index) { return links::RoutingElement{links::ElementKind::link, index}; };
  CHECK(by_links.sets == Cuts{{link(3), link(1)}, {link(2), link(0)}});  // {ad, cb}, {ba, dc}
  CHECK_FALSE(by_links.within);
  // any two sites; a site and an opposite link, which ends next to it: {a, dc} {a, cb} …; and the two pairs above
  CHECK(links::mixed_cuts(routing, {sites, links}).count.decimal == std::to_string(6 + 8 + 2));
}

TEST_CASE("without a majority from the start, the empty set is the only cut") {
  const std::vector<std::string> sites = {"a", "b"};
  const links::Routing apart{2, {0, 1}, {0, 1}, {}};
  for (const links::PartitionCuts& cuts :
       {links::link_cuts(apart, {sites, {}}), links::mixed_cuts(apart, {sites, {}})}) {
    CHECK(cuts.smallest == 0);
    CHECK(cuts.count.decimal == "1");
    CHECK(cuts.sets == Cuts{{}});
    CHECK_FALSE(cuts.truncated);
  }
}

TEST_CASE("no loss of links breaks a majority in a single site") {
  const std::vector<std::string> sites = {"a", "b"};
  const links::Routing one{2, {0, 1}, {0, 0, 1}, {{{{0, 1}}, 0}}};
  const std::vector<std::array<std::string, 2>> links = {{"a", "b"}};
  const links::PartitionCuts by_links = links::link_cuts(one, {sites, links});
  CHECK_FALSE(by_links.smallest);
  CHECK(by_links.count.decimal == "0");
  CHECK(by_links.sets.empty());
  CHECK(links::mixed_cuts(one, {sites, links}).sets == Cuts{{{links::ElementKind::site, 0}}});
}

TEST_CASE("a star of 24 links: C(24, 13) ways to leave eleven others at the hub") {
  links::Routing star{25, {}, {}, {}};
  std::vector<std::string> sites;
  std::vector<std::array<std::string, 2>> links;
  for (int site = 0; site < 25; ++site) {
    star.site_of_part.push_back(site);
    star.part_of_manager.push_back(site);
    sites.push_back(std::to_string(100 + site));
    if (site == 0) continue;
    star.links.push_back({{{0, site}}, 0});
    links.push_back({sites.front(), sites.back()});
  }
  const links::PartitionCuts cuts = links::link_cuts(star, {sites, links});
  CHECK(cuts.smallest == 13);
  CHECK(cuts.count.decimal == "2496144");
  CHECK(cuts.truncated);
  REQUIRE(cuts.sets.size() == 100);
  for (int i = 0; i < 13; ++i) CHECK(cuts.sets[0][at(i)].index == i);
  CHECK(cuts.sets[1].back().index == 13);
}

TEST_CASE("24 links between ten groups of two regions have cuts of every size within the default limit") {
  NamedRouting named;
  named.routing.sites = 20;
  for (int site = 0; site < 20; ++site) {
    named.routing.site_of_part.push_back(site);
    named.routing.part_of_manager.push_back(site);
    named.sites.push_back(std::to_string(100 + site));
  }
  for (int from = 0; from < 8; from += 2)
    for (int to = 8; to < 20; to += 2) {
      named.routing.links.push_back({{{from, to}, {from, to + 1}, {from + 1, to}, {from + 1, to + 1}}, 0});
      named.links.push_back({named.sites[at(from)], named.sites[at(to)]});
    }
  const links::PartitionCuts cuts = links::link_cuts(named.routing, named.names());
  CHECK(cuts.count.exact);
  CHECK(cuts.sizes_done == 24);
  CHECK(cuts.smallest == 12);  // two halves of 2 and 3 groups, each with 10 of 20 managers
}

TEST_CASE("diagram and search share only the model and agree on 24 links") {
  std::mt19937 random(5);
  std::size_t found = 0;
  for (int round = 0; round < test::cases(50); ++round) {
    const NamedRouting named = ring_with_chords(random);
    const links::CutModel model = links::cut_model(named.routing, named.names(), false);
    REQUIRE(model.elements.size() <= 24);
    if (!model.held) continue;
    for (int within = 1; within <= 3; ++within) {
      const auto by_diagram = links::cuts_by_diagram(model, within, links::kPartitionSteps);
      REQUIRE(by_diagram);
      const links::FoundCuts by_search = links::cuts_by_search(model, within, links::kPartitionSteps);
      CHECK(by_search.count == by_diagram->count);
      CHECK(by_search.listed == by_diagram->listed);
      if (within == 3) found += by_search.count;
    }
  }
  CHECK(found > 100);
}

TEST_CASE("above 24 elements, sets have at most three elements") {
  std::mt19937 random(3);
  std::size_t found = 0;
  for (int round = 0; round < test::cases(8); ++round) {
    const NamedRouting fewer = random_routing(random, 5, 10, 7);
    NamedRouting named = fewer;
    named.routing.links.resize(25);  // links without a join, which are in no set
    named.links.resize(25, {"a", "a"});
    const links::PartitionCuts cuts = links::link_cuts(named.routing, named.names());
    CHECK(cuts.within == 3);
    check_equal(cuts, brute_cuts(fewer, false, 3));
    CHECK(links::link_cuts(named.routing, named.names(), {2, links::kPartitionSteps}).within == 2);
    check_equal(links::link_cuts(named.routing, named.names(), {2, links::kPartitionSteps}),
                brute_cuts(fewer, false, 2));
    CHECK(links::mixed_cuts(fewer.routing, fewer.names()).within == std::nullopt);
    CHECK(links::mixed_cuts(named.routing, named.names()).within == 3);
    const Cuts expected = brute_cuts(fewer, true, 3);
    check_equal(links::mixed_cuts(named.routing, named.names()), expected);
    found += expected.size();
  }
  CHECK(found > 20);
}

TEST_CASE("a search that hit a limit reports only real cuts, and its completed sizes are complete") {
  std::mt19937 random(4);
  int stopped = 0, part_way = 0;
  for (int round = 0; round < test::cases(6); ++round) {
    const NamedRouting named = random_routing(random, 7, 9, 9);
    const Cuts all = brute_cuts(named, true, 16);
    const links::CutModel model = links::cut_model(named.routing, named.names(), true);
    if (!model.held) continue;
    const auto count_within = [&](int size) {
      return links::cuts_by_search(model, size, links::kPartitionSteps).count;
    };
    const std::array counts{count_within(0), count_within(1), count_within(2), count_within(3)};
    for (std::int64_t steps = 0; steps < 20'000; steps += 1 + steps / 8) {
      const links::FoundCuts found = links::cuts_by_search(model, 3, steps);
      CHECK(found.count >= counts.at(at(found.sizes_done)));
      CHECK(found.count <= counts.at(at(std::min(3, found.sizes_done + 1))));
      const links::PartitionCuts cuts = links::mixed_cuts(named.routing, named.names(), {{}, steps});
      CHECK(std::stoull(cuts.count.decimal) <= all.size());
      CHECK(cuts.truncated == (!cuts.count.exact || all.size() > quorum::kListedSets));
      if (cuts.count.exact) check_equal(cuts, all);
      if (cuts.smallest && !all.empty()) CHECK(*cuts.smallest == static_cast<int>(all[0].size()));
      for (const auto& set : cuts.sets) CHECK(std::ranges::count(all, set) == 1);
      if (!cuts.count.exact) ++stopped;
      if (!cuts.count.exact && cuts.sizes_done > 0 && cuts.sizes_done < 3) ++part_way;
    }
  }
  CHECK(stopped > 100);
  CHECK(part_way > 20);
}

}  // namespace planner::test::partition_cuts_test
