#include <doctest/doctest.h>

#include <utility>

#include "planner/analysis/chance/loss_probability.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/analysis/chance/exact_states.hpp"

namespace planner::test::importance_test {
namespace {

chance::Importances importances_of(const chance::LossModel& model) {
  return chance::ManagerLosses(model).importances().value();
}

/// Calls `check` with each importance, and with the exact probabilities while that domain or manager is down and up.
template <class Check>
void each_importance(const chance::LossModel& model, const chance::Importances& found, Check check) {
  REQUIRE(found.domains.size() == model.domains.size());
  REQUIRE(found.managers.size() == model.manager_p.size());
  chance::LossModel changed = model;
  const auto check_event = [&](double importance, double& p) {
    const double before = std::exchange(p, 1);
    const Exact down = exact_loss(changed);
    p = 0;
    check(importance, down, exact_loss(changed));
    p = before;
  };
  for (std::size_t d = 0; d < model.domains.size(); ++d) check_event(found.domains[d], changed.domains[d].p);
  for (std::size_t m = 0; m < model.manager_p.size(); ++m) check_event(found.managers[m], changed.manager_p[m]);
}

/// Adds two domains that never fail.
chance::LossModel with_safe_domains(chance::LossModel model, std::mt19937& random) {
  for (int more = 0; more < 2; ++more) {
    chance::FallibleDomain& domain = model.domains.emplace_back();
    for (int i = 0; i < std::ssize(model.manager_p); ++i)
      if (pick(random, 2) == 0) domain.managers.push_back(i);
  }
  return model;
}

}  // namespace

TEST_CASE("importances equal differences of exact probabilities, to twelve digits") {
  std::mt19937 random(20260201);
  int tiny = 0;
  for (int round = 0; round < test::cases(80); ++round) {
    CAPTURE(round);
    const chance::LossModel model = with_safe_domains(random_loss_model(random), random);
    each_importance(model, importances_of(model), [&](double importance, const Exact& down, const Exact& up) {
      CHECK(is_near(importance, down - up));
      if (down > up && down - up < Exact(1e-12)) ++tiny;
    });
  }
  CHECK(tiny > 20);
}

TEST_CASE("importances by conditioning are right to twelve digits of the probability while down") {
  std::mt19937 random(20260202);
  int crossing = 0;
  for (int round = 0; round < test::cases(80); ++round) {
    CAPTURE(round);
    const chance::LossModel model = with_safe_domains(random_loss_model(random), random);
    if (!chance::split_domains(model).crossing.empty()) ++crossing;
    const chance::Importances found = chance::ManagerLosses(model, {.diagram = 0}).importances().value();
    each_importance(model, found, [&](double importance, const Exact& down, const Exact& up) {
      CHECK(abs(Exact(importance) - (down - up)) <= Exact(2e-12) * down);
    });
  }
  CHECK(crossing > 20);
}

TEST_CASE("a tiny importance keeps its digits next to a large loss") {
  // Losing r2 matters only if one manager of each other zone is down too, while losing r1 alone is fatal.
  chance::LossModel model{
      3, std::vector<double>(5, 1e-10), {{{0, 1, 2}, 1e-4, {}}, {{3}, 1e-3, {}}, {{3, 4}, 1e-3, {}}}};
  const chance::Importances found = importances_of(model);
  for (std::size_t d = 0; d < model.domains.size(); ++d) {
    chance::LossModel copy = model;
    CHECK(is_near(found.domains[d], [&] {
      copy.domains[d].p = 1;
      const Exact down = exact_loss(copy);
      copy.domains[d].p = 0;
      return down - exact_loss(copy);
    }()));
  }
  CHECK(found.domains[1] > 0);
  CHECK(found.domains[1] < 1e-12);
}

TEST_CASE("managers in equal positions have equal importance") {
  const chance::LossModel model{2, {0.01, 0.01, 0.01, 0.01}, {{{0, 1}, 0.001, {}}, {{2, 3}, 0.001, {}}}};
  const chance::Importances found = importances_of(model);
  for (const double importance : found.managers) CHECK(importance == found.managers[0]);
  CHECK(found.domains[0] == found.domains[1]);
}

TEST_CASE("a domain that cannot fail now still has an importance") {
  const chance::LossModel model{
      4, std::vector<double>(7, 0), {{{0, 1}, 0.1, {}}, {{1, 2}, 0.2, {}}, {{3}, 0, {}}, {{3, 4}, 0, {}}, {{}, 0, {}}}};
  const chance::Importances found = importances_of(model);
  CHECK(found.domains[2] == doctest::Approx(0.02).epsilon(1e-12));
  CHECK(found.domains[3] == doctest::Approx(0.28).epsilon(1e-12));
  CHECK(found.domains[4] == 0);
  CHECK(found.managers[3] == doctest::Approx(0.02).epsilon(1e-12));
  CHECK(found.domains[0] == 0);
}

TEST_CASE("importances that hit a limit are left out, and never wrong") {
  chance::LossModel model{6, std::vector<double>(11, 0.02), {}};
  for (int i = 0; i < 9; ++i) model.domains.push_back({{i, i + 1, i + 2}, 0.01 + 0.001 * i, {}});
  const chance::Importances full = importances_of(model);
  for (const std::int64_t diagram : {std::int64_t{0}, chance::LossLimits().diagram}) {
    int stopped = 0, finished = 0;
    for (std::int64_t steps = 1; steps < 10'000'000; steps = steps * 3 / 2 + 1) {
      const auto part = chance::ManagerLosses(model, {.diagram = diagram, .importances = steps}).importances();
      ++(part ? finished : stopped);
      if (!part) continue;
      for (std::size_t d = 0; d < full.domains.size(); ++d)
        CHECK(is_near(part->domains[d], Exact(full.domains[d]), 1e-11));
      for (std::size_t m = 0; m < full.managers.size(); ++m)
        CHECK(is_near(part->managers[m], Exact(full.managers[m]), 1e-11));
    }
    CHECK(stopped > 10);
    CHECK(finished > 0);
  }
}

}  // namespace planner::test::importance_test
