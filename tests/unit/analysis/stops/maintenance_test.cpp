// Compares the largest set that may be stopped with every subset.
#include "planner/analysis/stops/maintenance.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/base/text/index.hpp"
#include "tests/support/brute_reach.hpp"
#include "tests/support/random_spec.hpp"

namespace planner::test::maintenance_test {
namespace {

/// A domain of the level that can be stopped, and its nodes.
struct Piece {
  std::string id;
  Down takes;
  bool bears = false;  // affects the quorum: contains a manager that is up, or forwards traffic
};

Down both(const Down& a, const Down& b) {
  Down all = a;
  all.nodes.insert(b.nodes.begin(), b.nodes.end());
  all.pools.insert(b.pools.begin(), b.pools.end());
  all.zones.insert(b.zones.begin(), b.zones.end());
  return all;
}

bool bears_on_quorum(const model::Cluster& cluster, const Down& before, const Down& takes) {
  for (const model::NodeIndex manager : all_managers(cluster))
    if (takes.nodes.contains(manager) && !before.nodes.contains(manager)) return true;
  return !cluster.links.empty() && !std::ranges::includes(before.zones, takes.zones);
}

/// Without those that the failure already took.
std::vector<Piece> pieces_of(const model::Cluster& cluster, const Down& before, const std::string& level) {
  std::vector<Piece> pieces;
  const auto add = [&](const std::string& id, const Down& takes) {
    const bool gone =
        std::ranges::includes(before.nodes, takes.nodes) && std::ranges::includes(before.pools, takes.pools) &&
        (!takes.nodes.empty() || !takes.pools.empty() || !takes.zones.empty()) &&
        (!takes.nodes.empty() || !takes.pools.empty() || std::ranges::includes(before.zones, takes.zones));
    if (!gone) pieces.push_back({id, takes, bears_on_quorum(cluster, before, takes)});
  };
  for (const model::FailureDomain& domain : cluster.topology.domains) {
    if (domain.level != level) continue;
    Down takes;
    take_domain(cluster, domain, takes);
    add(domain.id, takes);
  }
  if (level == "node")
    for (const model::NodeIndex i : cluster.topology.nodes.indices())
      add(cluster.topology.nodes[i].id, {{i}, {}, {}, {}});
  return pieces;
}

bool may_stand(const model::Cluster& cluster, const Down& down, bool goals) {
  if (heaviest_side(cluster, down) < half_and_one(static_cast<int>(all_managers(cluster).size()))) return false;
  for (const model::SurvivalGoal& goal : cluster.goals.survive)
    if (goals && !goal_holds_after(cluster, goal, down)) return false;
  return true;
}

/// The most of `pieces`, from `from` on, that may be stopped in addition; −1 if even `down` breaks a goal.
int most_stopped(const model::Cluster& cluster, const std::vector<Piece>& pieces, std::size_t from, const Down& down,
                 bool goals) {
  if (!may_stand(cluster, down, goals)) return -1;
  int most = 0;
  for (std::size_t i = from; i < pieces.size(); ++i)
    most = std::max(most, 1 + most_stopped(cluster, pieces, i + 1, both(down, pieces[i].takes), goals));
  return most;
}

struct Question {
  failure::Failure failure;
  Down before;
  std::string options;
};

/// Up to two places, domains or hosts fail.
Question ask(std::mt19937& random, const model::Cluster& cluster) {
  failure::FailureQuestion question;
  Question asked;
  for (int times = draw(random, 3); times > 0; --times) {
    const model::Topology& topology = cluster.topology;
    if (draw(random, 2) == 0) {
      const model::NodeIndex node(draw(random, static_cast<int>(topology.nodes.size())));
      question.fail.push_back(topology.nodes[node].id);
      asked.before.nodes.insert(node);
    } else {
      const model::DomainIndex domain(draw(random, static_cast<int>(topology.domains.size())));
      question.fail.push_back(topology.domains[domain].id);
      take_domain(cluster, topology.domains[domain], asked.before);
    }
    asked.options += question.fail.back() + " ";
  }
  const failure::FailureReading reading = failure::read_failure(cluster.topology, question);
  CHECK(reading.errors.empty());
  asked.failure = reading.failure;
  return asked;
}

void check_set(const model::Cluster& cluster, const std::vector<Piece>& pieces, const Down& before,
               const stops::LargestStop& stop, bool goals) {
  CHECK(static_cast<int>(stop.set.size()) + stop.without_managers == stop.largest);
  Down down = before;
  for (const std::string& id : stop.set) {
    const auto piece = std::ranges::find(pieces, id, &Piece::id);
    REQUIRE(piece != pieces.end());
    down = both(down, piece->takes);
  }
  CHECK((stop.largest == 0 || may_stand(cluster, down, goals)));
  CHECK(std::ranges::is_sorted(stop.set));
  CHECK(std::ranges::adjacent_find(stop.set) == stop.set.end());
}

/// Runs with every limit; returns whether one was reached.
bool check_level(const model::Cluster& cluster, const Question& asked, const std::string& level, bool& some,
                 bool limits) {
  const std::vector<Piece> pieces = pieces_of(cluster, asked.before, level);
  std::vector<Piece> bearing;
  std::ranges::copy_if(pieces, std::back_inserter(bearing), &Piece::bears);
  const int free = static_cast<int>(pieces.size() - bearing.size());
  bool stopped = false;
  model::Cluster counted = cluster;  // without the goals that the failure breaks already
  std::erase_if(counted.goals.survive,
                [&](const model::SurvivalGoal& goal) { return !goal_holds_after(cluster, goal, asked.before); });
  for (const bool goals : {true, false}) {
    CAPTURE(goals);
    const int most = most_stopped(counted, bearing, 0, asked.before, goals);
    const int truth = most < 0 ? 0 : most + free;
    some = some || (most > 0 && most < static_cast<int>(bearing.size()));
    for (const std::int64_t steps : {stops::kMaintenanceSteps, std::int64_t{0}, std::int64_t{2}, std::int64_t{7}}) {
      if (steps != stops::kMaintenanceSteps && !limits) continue;
      CAPTURE(steps);
      const stops::Maintenance found = stops::largest_stop(cluster, asked.failure, level, steps);
      const stops::LargestStop& stop = goals ? found.with_goals : found.quorum_only;
      CHECK(found.domains == static_cast<int>(pieces.size()));
      CHECK(stop.largest <= truth);
      CHECK(stop.at_most >= truth);
      if (steps == stops::kMaintenanceSteps) CHECK(stop.largest == stop.at_most);
      stopped = stopped || stop.largest < stop.at_most;
      check_set(counted, pieces, asked.before, stop, goals);
      CHECK(found.missed.size() == cluster.goals.survive.size() - counted.goals.survive.size());
    }
  }
  return stopped;
}

void check_random(unsigned seed, int rounds, const SpecWish& wish) {
  std::mt19937 random(seed);
  int informative = 0, stopped = 0;
  for (int round = 0; round < rounds; ++round) {
    const RandomSpec spec = random_spec(random, wish);
    const Question asked = ask(random, spec.cluster);
    CAPTURE(spec.text);
    CAPTURE(asked.options);
    for (const std::string& level : spec.cluster.topology.levels) {
      CAPTURE(level);
      bool some = false;
      if (check_level(spec.cluster, asked, level, some, round % 4 == 0)) ++stopped;
      if (some) ++informative;
    }
  }
  CHECK(informative > rounds / 4);
  CHECK(stopped > 0);
}

}  // namespace

TEST_CASE("the largest stop of places and nodes equals brute force") {
  check_random(31, 100,
               {.groups = true, .racks = true, .edges = true, .goals = true, .most_managers = 7, .most_regions = 3});
}

TEST_CASE("the largest stop of overlapping declared domains equals brute force") {
  check_random(32, 100, {.racks = true, .domains = true, .goals = true, .most_managers = 7, .most_regions = 3});
}

TEST_CASE("the largest stop with links equals brute force") {
  check_random(33, 100,
               {.links = true,
                .groups = true,
                .edges = true,
                .whole_domains = true,
                .workers = false,
                .goals = true,
                .most_managers = 6,
                .most_regions = 3});
}

TEST_CASE("the largest stop with autoscaled pools equals brute force") {
  check_random(34, 100, {.links = true, .domains = true, .scaling = true, .most_managers = 6, .most_regions = 3});
}

}  // namespace planner::test::maintenance_test
