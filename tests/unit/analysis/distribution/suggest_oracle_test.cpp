// These tests compare the search of suggest with brute force. They evaluate every placement of the managers in a random
// layout without the planner.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <tuple>

#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::distribution {
namespace {

struct TriedZone {
  std::string id, region;
  int managers = 0;
  std::vector<std::string> domains;  // These domains contain the zone. The zone itself is among them.
};

/// Each element is a bit set of zones that still reach each other after a loss, called a side.
using TriedSides = std::set<unsigned>;

/// Describes a layout that this file can evaluate without the planner.
struct TriedLayout {
  std::vector<TriedZone> zones;                            // The zones are sorted by name.
  std::map<std::string, std::string> level_of;             // The key is the id of a domain.
  std::vector<std::map<std::string, int>> goals;           // Each goal maps a level to a number of losses.
  std::vector<std::pair<std::string, std::string>> links;  // Each link joins two regions.
  /// Maps two regions to their round-trip time. The map is empty if the times are unknown.
  std::map<std::pair<std::string, std::string>, double> ms;
  double commit_goal = 0;
  int max_managers = 0;
  std::string spec;
  /// Pairs each domain with the sides that remain without it.
  std::vector<std::pair<std::string, std::vector<unsigned>>> after_one;
  /// Lists, for each goal, the sides after each loss that the goal names.
  std::vector<std::vector<std::vector<unsigned>>> after_goal;
  /// Lists, for each level, the sides after each loss of two groups, regions or zones.
  std::map<std::string, std::vector<std::vector<unsigned>>> after_two;
  std::map<std::string, int> survived_today;
};

int below(std::mt19937& random, int end) { return static_cast<int>(random() % static_cast<unsigned>(end)); }

void add_tried_domains(TriedLayout& tried, std::mt19937& random) {
  std::map<std::string, std::vector<std::string>> declared;
  const int providers = below(random, 4), feeds = below(random, 2) * below(random, 4);
  for (TriedZone& zone : tried.zones) {
    std::vector<std::string> own;
    if (providers > 0) own.push_back(fmt::format("provider.p{}", below(random, providers)));
    for (int feed = 0; feed < feeds; ++feed)
      if (below(random, 3) == 0) own.push_back(fmt::format("feed.f{}", feed));
    for (const std::string& id : own) declared[id].push_back('"' + zone.id + '"');
    zone.domains.insert(zone.domains.end(), own.begin(), own.end());
  }
  tried.spec += "[domains]\n";
  for (const auto& [id, zones] : declared) {
    tried.level_of[id] = id.substr(0, id.find('.'));
    tried.spec += fmt::format("{} = [{}]\n", id, fmt::join(zones, ", "));
  }
}

/// Adds links that form a random tree, or round-trip times between all regions, or neither.
void add_tried_network(TriedLayout& tried, const std::vector<std::string>& regions, std::mt19937& random) {
  const int kind = regions.size() < 2 ? 0 : below(random, 3);
  std::string tables = kind == 2 ? "[latency]\n" : "";
  for (std::size_t i = 1; kind == 1 && i < regions.size(); ++i) {
    tried.links.emplace_back(regions[random() % i], regions[i]);
    tables += fmt::format("[[links]]\nbetween = [\"{}\", \"{}\"]\n", tried.links.back().first, regions[i]);
  }
  for (std::size_t i = 1; kind == 2 && i < regions.size(); ++i) {
    std::vector<std::string> cells;
    for (std::size_t j = 0; j < i; ++j) {
      const double ms = 10.0 * (1 + below(random, 6));
      tried.ms[{regions[i], regions[j]}] = tried.ms[{regions[j], regions[i]}] = ms;
      cells.push_back(fmt::format("\"{}\" = {}", regions[j], ms));
    }
    tables += fmt::format("\"{}\" = {{ {} }}\n", regions[i], fmt::join(cells, ", "));
  }
  tried.spec += tables;
}

void add_tried_goals(TriedLayout& tried, std::mt19937& random) {
  std::set<std::string> present{"node"};
  for (const auto& [id, level] : tried.level_of) present.insert(level);
  std::vector<std::string> levels(present.begin(), present.end()), single;
  std::ranges::shuffle(levels, random);
  tried.spec += "[goals]\n";
  for (std::size_t i = 0; i < 2 && below(random, 2) == 0; ++i) {
    tried.goals.push_back({{levels[i], 1 + below(random, 2)}});
    single.push_back(fmt::format("{} = {}", levels[i], tried.goals.back().begin()->second));
  }
  if (!single.empty()) tried.spec += fmt::format("survive = {{ {} }}\n", fmt::join(single, ", "));
  if (below(random, 5) == 0) {
    tried.goals.push_back({{levels[1], 1}, {levels[2], 1}});
    tried.spec += fmt::format("survive_together = [{{ {} = 1, {} = 1 }}]\n", levels[1], levels[2]);
  }
  if (below(random, 5) == 0)
    tried.spec += fmt::format("max_managers = {}\n", tried.max_managers = 3 + below(random, 7));
  if (!tried.ms.empty() && below(random, 3) == 0)
    tried.spec += fmt::format("commit_latency = \"{}ms\"\n", tried.commit_goal = 15 + 10 * below(random, 4));
}

TriedSides sides_without(const TriedLayout& tried, const std::set<std::string>& lost) {
  std::map<std::string, unsigned> up;  // The key is the region.
  for (std::size_t i = 0; i < tried.zones.size(); ++i)
    if (std::ranges::none_of(tried.zones[i].domains, [&](const std::string& id) { return lost.contains(id); }))
      up[tried.links.empty() ? "" : tried.zones[i].region] |= 1U << i;
  for (std::size_t round = 0; round < tried.links.size(); ++round)
    for (const auto& [a, b] : tried.links)
      if (up.contains(a) && up.contains(b)) up[a] = up[b] = up[a] | up[b];
  TriedSides sides;
  for (const auto& [region, zones] : up) sides.insert(zones);
  return sides;
}

void add_losses(const TriedLayout& tried, std::map<std::string, int> goal, const std::set<std::string>& lost,
                std::set<TriedSides>& found) {
  found.insert(sides_without(tried, lost));
  goal.erase("node");
  if (goal.empty()) return;
  const std::string level = goal.begin()->first;
  if (--goal.begin()->second == 0) goal.erase(goal.begin());
  for (const auto& [id, own_level] : tried.level_of) {
    if (own_level != level) continue;
    std::set<std::string> more = lost;
    more.insert(id);
    add_losses(tried, goal, more, found);
  }
}

void list_losses(TriedLayout& tried) {
  for (const std::string level : {"group", "region", "zone"}) {
    std::set<TriedSides> found;
    add_losses(tried, {{level, 2}}, {}, found);
    for (const TriedSides& sides : found) tried.after_two[level].emplace_back(sides.begin(), sides.end());
  }
  for (const auto& [id, level] : tried.level_of) {
    const TriedSides sides = sides_without(tried, {id});
    tried.after_one.emplace_back(id, std::vector<unsigned>(sides.begin(), sides.end()));
  }
  for (const std::map<std::string, int>& goal : tried.goals) {
    std::set<TriedSides> found;
    add_losses(tried, goal, {}, found);
    tried.after_goal.emplace_back();
    for (const TriedSides& sides : found) tried.after_goal.back().emplace_back(sides.begin(), sides.end());
  }
}

TriedLayout tried_layout(std::mt19937& random) {
  TriedLayout tried;
  std::vector<std::string> regions;
  const int zones = 1 + below(random, 6), groups = below(random, 3);
  for (int number = 0, group = 0; number < zones; ++number) {
    if (number == 0 || below(random, 2) == 0) {
      group = std::min(groups - 1, group + below(random, 2));
      regions.push_back(groups == 0 ? fmt::format("r{}", number) : fmt::format("g{}.r{}", group, number));
    }
    TriedZone zone{
        fmt::format("{}.z{}", regions.back(), number), regions.back(), below(random, 3) * below(random, 3), {}};
    zone.domains = {zone.id, zone.region};
    tried.level_of[zone.id] = "zone";
    tried.level_of[zone.region] = "region";
    if (groups > 0) tried.level_of[zone.domains.emplace_back(fmt::format("g{}", group))] = "group";
    tried.spec += fmt::format("[{}]\nmanagers = {}\nworkers = 1\n", zone.id, zone.managers);
    tried.zones.push_back(std::move(zone));
  }
  add_tried_domains(tried, random);
  add_tried_network(tried, regions, random);
  add_tried_goals(tried, random);
  list_losses(tried);
  return tried;
}

/// Evaluates one placement. `extra` managers are at a new site that reaches every region.
struct Trial {
  const TriedLayout& tried;
  std::vector<int> counts;
  int extra = 0, all = 0;

  bool stops(const std::vector<unsigned>& sides, int nodes) const {
    const int* const in_zone = counts.data();
    for (std::size_t side = 0; side < sides.size(); ++side) {
      int left = extra - nodes;
      for (unsigned zones = sides.data()[side], zone = 0; zones != 0; zones >>= 1U, ++zone)
        if ((zones & 1U) != 0) left += in_zone[zone];
      if (left > all / 2) return false;
    }
    return true;
  }

  int missed_survival() const {
    int missed = 0;
    for (std::size_t goal = 0; goal < tried.goals.size(); ++goal) {
      const int nodes = tried.goals[goal].contains("node") ? tried.goals[goal].at("node") : 0;
      missed +=
          std::ranges::any_of(tried.after_goal[goal], [&](const auto& sides) { return stops(sides, nodes); }) ? 1 : 0;
    }
    return missed;
  }

  std::size_t fatal_count() const {
    std::size_t count = 0;
    for (const auto& [id, sides] : tried.after_one) count += stops(sides, 0) ? 1U : 0U;
    return count;
  }

  double commit_ms() const {
    double worst = 0;
    for (std::size_t leader = 0; leader < counts.size() && !tried.ms.empty(); ++leader) {
      if (counts[leader] == 0) continue;
      std::vector<double> trips;
      for (std::size_t i = 0; i < counts.size(); ++i) {
        const auto found = tried.ms.find({tried.zones[leader].region, tried.zones[i].region});
        trips.insert(trips.end(), at(counts[i]), found == tried.ms.end() ? 0 : found->second);
      }
      std::ranges::sort(trips);
      worst = std::max(worst, trips[at(all / 2)]);
    }
    return worst;
  }

  std::set<std::string> fatal() const {
    std::set<std::string> ids;
    for (const auto& [id, sides] : tried.after_one)
      if (stops(sides, 0)) ids.insert(id);
    return ids;
  }

  /// Returns how many simultaneous losses the quorum survives, up to two. The new site is one more domain of each
  /// level.
  int survived(const std::string& level) const {
    const Trial without_site{tried, counts, 0, all};
    int losses = 2, domains = extra > 0 ? 1 : 0;
    for (const auto& [id, sides] : tried.after_one) {
      if (tried.level_of.at(id) != level) continue;
      ++domains;
      if (stops(sides, 0)) return 0;
      if (extra > 0 && without_site.stops(sides, 0)) losses = 1;
    }
    if (domains < 2 || losses < 2) return std::min(domains, 1);
    return std::ranges::any_of(tried.after_two.at(level), [&](const auto& sides) { return stops(sides, 0); }) ? 1 : 2;
  }

  std::vector<std::string> worse() const {
    std::vector<std::string> levels;
    for (const auto& [level, today] : tried.survived_today)
      if (today > 0 && survived(level) < today) levels.push_back(level);
    return levels;
  }

  std::vector<std::vector<int>> spread() const {
    std::vector<std::vector<int>> levels;
    for (const std::string level : {"group", "region", "zone"}) {
      std::map<std::string, int> inside{{"new", extra}};
      for (std::size_t i = 0; i < counts.size(); ++i)
        for (const std::string& id : tried.zones[i].domains)
          if (tried.level_of.at(id) == level) inside[id] += counts[i];
      std::vector<int>& sorted = levels.emplace_back();
      for (const auto& [id, count] : inside)
        if (count > 0 && inside.size() > 1) sorted.push_back(count);
      std::ranges::sort(sorted, std::greater<>());
    }
    return levels;
  }

  /// Returns the first elements of the rank, which are quick to compute.
  std::pair<int, std::size_t> start() const { return {missed_survival(), fatal_count()}; }

  using Rank =
      std::tuple<int, std::size_t, std::size_t, int, int, std::vector<std::vector<int>>, double, std::vector<int>>;
  Rank rank() const {
    const double ms = extra == 0 ? commit_ms() : 0;
    int missed = tried.commit_goal > 0 && ms > tried.commit_goal ? 1 : 0, changes = extra;
    missed += missed_survival();
    std::vector<int> names;
    for (std::size_t i = 0; i < counts.size(); ++i) {
      changes += std::abs(counts[i] - tried.zones[i].managers);
      names.push_back(-counts[i]);
    }
    return {missed, fatal_count(), worse().size(), changes, all, spread(), ms, names};
  }
};

/// Calls `visit` with every candidate. With `new_site`, a candidate has at least one manager and at most a minority at
/// the new site.
void each_placement(const TriedLayout& tried, bool new_site, const std::function<void(const Trial&)>& visit) {
  int today = 0;
  for (const TriedZone& zone : tried.zones) today += zone.managers;
  const int most = tried.max_managers > 0 ? tried.max_managers : 7;
  Trial trial{tried, {}};
  const std::function<void(int)> place = [&](int left) {
    if (trial.counts.size() == tried.zones.size()) {
      trial.extra = left;
      if (new_site ? left > 0 && left <= trial.all / 2 : left == 0) visit(trial);
      return;
    }
    for (int here = 0; here <= left; ++here) {
      trial.counts.push_back(here);
      place(left - here);
      trial.counts.pop_back();
    }
  };
  for (trial.all = 3; trial.all <= most; trial.all += 2)
    if (trial.all / 2 >= std::min(3, (today - 1) / 2) || trial.all + 2 > most) place(trial.all);
}

std::optional<Trial::Rank> first_placement(const TriedLayout& tried, bool new_site) {
  std::optional<Trial::Rank> best;
  each_placement(tried, new_site, [&](const Trial& trial) {
    // Skipping the full rank saves time.
    if (best && trial.start() > std::pair(std::get<0>(*best), std::get<1>(*best))) return;
    Trial::Rank rank = trial.rank();
    if (!best || rank < *best) best = std::move(rank);
  });
  return best;
}

Trial trial_of(const TriedLayout& tried, const Arrangement& arrangement) {
  Trial trial{tried, arrangement.counts, 0, arrangement.size.members};
  if (trial.counts.size() > tried.zones.size()) trial.extra = trial.counts.back();
  trial.counts.resize(tried.zones.size());
  return trial;
}

std::set<std::string> ids_of_fatal(const model::Cluster& cluster, const Arrangement& arrangement) {
  std::set<std::string> ids;
  for (const model::DomainIndex domain : arrangement.fatal) ids.insert(cluster.topology.domains[domain].id);
  return ids;
}

/// Returns whether a new site helps. The goals of this comparison would need the new site's own domains, so it is made
/// only for layouts without goals.
bool check_new_site(const TriedLayout& tried, const model::Cluster& cluster, const Advice& advice) {
  if (!tried.goals.empty() || tried.commit_goal > 0) return false;
  const std::optional<Trial::Rank> best = first_placement(tried, true);
  const bool helps = best && std::get<1>(*best) < advice.best.fatal.size();
  REQUIRE(advice.with_new_site.has_value() == helps);
  if (!helps) return false;
  const Trial found = trial_of(tried, *advice.with_new_site);
  CHECK(found.rank() == *best);
  CHECK(found.fatal() == ids_of_fatal(cluster, *advice.with_new_site));
  return true;
}

TEST_CASE("the suggested managers are the first of all placements, by brute force") {
  int changed = 0, with_new_site = 0, missing_goals = 0, worse = 0;
  for (int seed = 0; seed < test::cases(1000); ++seed) {
    std::mt19937 random(static_cast<unsigned>(seed));
    TriedLayout tried = tried_layout(random);
    Trial today{tried, {}};
    for (const TriedZone& zone : tried.zones) today.all += today.counts.emplace_back(zone.managers);
    for (const auto& [level, losses] : tried.after_two) tried.survived_today[level] = today.survived(level);
    INFO("seed ", seed, "\n", tried.spec);
    const layout::Reading reading = layout::read_cluster(tried.spec, "tried.toml");
    REQUIRE_MESSAGE(reading.cluster, reading.findings.front().message);
    const Advice advice = advise_on_managers(*reading.cluster);
    const std::optional<Trial::Rank> best = first_placement(tried, false);
    const Trial found = trial_of(tried, advice.best);
    REQUIRE(advice.proved);
    REQUIRE(found.rank() == *best);
    CHECK(advice.best.changes == std::get<3>(*best));
    CHECK(advice.best.worse == found.worse());
    worse += advice.best.worse.empty() ? 0 : 1;
    CHECK(std::ssize(advice.best.missed_goals) == std::get<0>(*best));
    CHECK(found.fatal() == ids_of_fatal(*reading.cluster, advice.best));
    CHECK(trial_of(tried, advice.now).fatal() == ids_of_fatal(*reading.cluster, advice.now));
    changed += advice.best.changes > 0 ? 1 : 0;
    missing_goals += advice.best.missed_goals.empty() ? 0 : 1;
    with_new_site += check_new_site(tried, *reading.cluster, advice) ? 1 : 0;
  }
  CHECK(changed > 500);
  CHECK(worse > 0);
  CHECK(missing_goals > 100);
  CHECK(with_new_site > 50);
}

}  // namespace
}  // namespace planner::distribution
