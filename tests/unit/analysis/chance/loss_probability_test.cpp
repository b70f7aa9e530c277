#include "planner/analysis/chance/loss_probability.hpp"

#include <doctest/doctest.h>

#include <cmath>
#include <cstdio>
#include <string>

#include "planner/analysis/chance/loss_model.hpp"
#include "planner/base/text/index.hpp"
#include "tests/unit/analysis/chance/exact_states.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::loss_probability_test {
namespace {

/// Leaves the crossing domains out of the diagram, however few they are.
constexpr chance::LossLimits kWithoutCrossing{.diagram = 0};

// Regions, zones in each, managers in each; p of regions, zones, managers.
chance::LossModel nested(int regions, int zones, int managers, double region_p, double zone_p, double manager_p) {
  chance::LossModel model;
  for (int region = 0; region < regions; ++region) {
    chance::FallibleDomain whole{{}, region_p, {}};
    for (int zone = 0; zone < zones; ++zone) {
      chance::FallibleDomain part{{}, zone_p, {}};
      for (int i = 0; i < managers; ++i) {
        part.managers.push_back(static_cast<int>(model.manager_p.size()));
        whole.managers.push_back(static_cast<int>(model.manager_p.size()));
        model.manager_p.push_back(manager_p);
      }
      model.domains.push_back(part);
    }
    model.domains.push_back(whole);
  }
  model.fatal = (static_cast<int>(model.manager_p.size()) + 1) / 2;
  return model;
}

std::string six_digits(double value) {
  char text[32];
  std::snprintf(text, sizeof text, "%.5e", value);
  return text;
}

// Thirty managers in ten zones, and twelve domains across them.
chance::LossModel crossed() {
  chance::LossModel model = nested(5, 2, 3, 0.0005, 0.001, 0.01);
  for (int i = 0; i < 12; ++i) {
    chance::FallibleDomain domain{{}, 0.002 + 0.0003 * i, {}};
    for (int manager = i; manager < 30; manager += 3 + i % 4) domain.managers.push_back(manager);
    model.domains.push_back(domain);
  }
  return model;
}

}  // namespace

TEST_CASE("the probability of loss equals the sum over all states, to twelve digits") {
  std::mt19937 random(20260101);
  int small = 0, crossing = 0;
  for (int round = 0; round < test::cases(600); ++round) {
    chance::LossModel model = random_loss_model(random);
    for (std::size_t d = 0; d < model.domains.size() && round % 3 == 0; d += 2) model.domains[d].p *= 1e-20;
    const Exact exact = exact_loss(model);
    CAPTURE(round);
    for (const chance::LossLimits& limits : {chance::LossLimits(), kWithoutCrossing}) {
      const chance::LossProbability loss = chance::loss_probability(model, limits);
      CHECK(loss.complete);
      CHECK(is_near(loss.probability, exact));
      if (loss.error_bound > 0) ++crossing;
    }
    if (exact > 0 && exact < Exact(1e-20)) ++small;
  }
  CHECK(small > 10);
  CHECK(crossing > 5);
}

TEST_CASE("very small probabilities keep their digits") {
  for (const double p : {1e-5, 1e-9, 1e-30, 1e-60}) {
    chance::LossModel model = nested(3, 1, 2, p * p, p * p, p);
    model.domains.push_back({{1, 2}, p * p * p, {}});
    CHECK(is_near(chance::loss_probability(model).probability, exact_loss(model)));
  }
  CHECK(chance::loss_probability(nested(3, 3, 1, 1e-9, 1e-8, 1e-6)).probability < 1e-15);
}

TEST_CASE("independent managers fail at their own rates") {
  std::mt19937 random(20260102);
  for (int round = 0; round < test::cases(300); ++round) {
    const chance::LossModel model = random_loss_model(random);
    // Gives each manager its own copy of its domains.
    std::vector<double> p;
    std::vector<std::size_t> manager_of;
    for (std::size_t m = 0; m < model.manager_p.size(); ++m) {
      double up = 1;
      p.push_back(model.manager_p[m]);
      manager_of.push_back(m);
      for (const chance::FallibleDomain& domain : model.domains)
        if (up > 0 && std::count(domain.managers.begin(), domain.managers.end(), static_cast<int>(m)) > 0) {
          p.push_back(domain.p);
          manager_of.push_back(m);
        }
    }
    if (p.size() > 14) continue;
    const Exact exact = exact_probability(p, [&](const std::vector<bool>& happened) {
      std::vector<bool> lost(model.manager_p.size(), false);
      for (std::size_t i = 0; i < p.size(); ++i)
        if (happened[i]) lost[manager_of[i]] = true;
      return std::count(lost.begin(), lost.end(), true) >= model.fatal;
    });
    CAPTURE(round);
    CHECK(is_near(chance::loss_if_independent(model).probability, exact));
  }
}

TEST_CASE("certain events give exactly 0 or 1") {
  CHECK(chance::loss_probability(nested(3, 3, 1, 0, 0, 0)).probability == 0);
  chance::LossModel model = nested(3, 1, 1, 0.1, 0.1, 0.1);
  model.domains.push_back({{0, 2}, 1, {}});
  CHECK(chance::loss_probability(model).probability == 1);
  CHECK(chance::loss_probability({1, {0.25}, {}}).probability == 0.25);
  CHECK(chance::loss_probability({2, {1}, {}}).probability == 0);
  CHECK(chance::loss_probability({1, {}, {{{}, 0.5, {}}}}).probability == 0);
}

TEST_CASE("known values") {
  const auto known = [](int regions, int zones, int managers) {
    return six_digits(chance::loss_probability(nested(regions, zones, managers, 0.0005, 0.001, 0.01)).probability);
  };
  CHECK(known(3, 1, 1) == "3.92652e-04");
  CHECK(known(3, 3, 1) == "3.40544e-06");
  CHECK(known(3, 2, 2) == "1.08226e-05");
  CHECK(known(5, 3, 1) == "1.18582e-08");
  CHECK(known(7, 3, 1) == "3.68622e-11");
  CHECK(known(4, 3, 2) == "1.50009e-06");
}

TEST_CASE("a thousand managers with domains across them give the exact result") {
  // If a provider across two regions never fails, the result is that without it; if it always fails, that after the
  // loss.
  chance::LossModel model = nested(20, 5, 10, 0.0005, 0.001, 0.2);
  const double without = chance::loss_probability(model).probability;
  model.domains.push_back({{}, 1e-300, {}});
  for (int manager = 25; manager < 75; ++manager) model.domains.back().managers.push_back(manager);
  CHECK(chance::loss_probability(model).probability == doctest::Approx(without).epsilon(1e-12));
  model.domains.back().p = 1;
  chance::LossModel lost = nested(20, 5, 10, 0.0005, 0.001, 0.2);
  for (int manager = 25; manager < 75; ++manager) lost.manager_p[at(manager)] = 1;
  CHECK(chance::loss_probability(model).probability ==
        doctest::Approx(chance::loss_probability(lost).probability).epsilon(1e-12));
}

TEST_CASE("dozens of disjoint domains are nested, and not the few zones that they cross") {
  constexpr int kFeeds = 31;
  for (const double zone_p : {0.0, 0.001}) {
    chance::LossModel across = nested(3, 1, kFeeds, 0, zone_p, 0.01), by_feed = across;
    for (chance::FallibleDomain& zone : by_feed.domains)
      for (int& manager : zone.managers) manager = manager % kFeeds * 3 + manager / kFeeds;
    for (int feed = 0; feed < kFeeds; ++feed) {
      across.domains.push_back({{feed, kFeeds + feed, 2 * kFeeds + feed}, 0.01, {}});
      by_feed.domains.push_back({{3 * feed, 3 * feed + 1, 3 * feed + 2}, 0.01, {}});
    }
    const chance::LossProbability loss = chance::loss_probability(across, {.probability = 1'000'000});
    CHECK(loss.probability > 0);
    CHECK(loss.error_bound == 0);
    CHECK(is_near(loss.probability, Exact(chance::loss_probability(by_feed).probability)));
  }
}

TEST_CASE("a sum that hits a limit reports it, and its bound is correct") {
  const chance::LossModel model = crossed();
  const chance::LossProbability full = chance::loss_probability(model);
  REQUIRE(full.complete);
  REQUIRE(full.error_bound <= 1e-12 * full.probability);
  int stopped = 0, useful = 0;
  for (std::int64_t steps = 1; steps < 100'000'000; steps = steps * 8 / 7 + 1) {
    const chance::LossProbability part = chance::loss_probability(model, {.diagram = 0, .probability = steps});
    CAPTURE(steps);
    if (!part.complete) ++stopped;
    if (!part.complete && part.error_bound < full.probability) ++useful;
    CHECK(part.complete == (part.error_bound <= 1e-12 * part.probability));
    CHECK(part.probability <= full.probability * (1 + 1e-13) + full.error_bound);
    CHECK(part.probability + part.error_bound >= full.probability * (1 - 1e-13));
  }
  CHECK(stopped > 10);
  CHECK(useful > 0);
}

TEST_CASE("an additional zone, and a manager that moves there") {
  std::mt19937 random(20260103);
  for (int round = 0; round < test::cases(80); ++round) {
    CAPTURE(round);
    const chance::LossModel model = random_loss_model(random);
    const double p = random_p(random);
    const int moved = pick(random, static_cast<int>(model.manager_p.size()));
    chance::ManagerLosses losses(model, round % 2 == 0 ? chance::LossLimits() : kWithoutCrossing);
    CHECK(is_near(losses.with_new_manager(p, -1), exact_loss(with_new_manager(model, p, -1))));
    CHECK(is_near(losses.with_new_manager(p, moved), exact_loss(with_new_manager(model, p, moved))));
    CHECK(is_near(losses.of_quorum().probability, exact_loss(model)));
  }
}

}  // namespace planner::test::loss_probability_test
