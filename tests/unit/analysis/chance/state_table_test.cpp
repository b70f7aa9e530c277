// The table of all states of the managers, against exact fractions.
#include "planner/analysis/chance/state_table.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/chance/loss_probability.hpp"
#include "tests/unit/analysis/chance/exact_states.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::state_table_test {
namespace {

/// Nothing is always down, as the table requires.
chance::LossModel uncertain(chance::LossModel model) {
  for (double& p : model.manager_p) p = std::min(p, 0.999);
  for (chance::FallibleDomain& domain : model.domains) domain.p = std::min(domain.p, 0.999);
  return model;
}

/// A manager in each of 15 zones, and domains of three managers across them.
chance::LossModel crossing(int domains) {
  chance::LossModel model{8, std::vector<double>(15, 0.01), {}};
  for (int i = 0; i < domains; ++i) {
    std::vector<int> inside{i % 15, (i * 4 + 1 + i / 15) % 15, (i * 7 + 2) % 15};
    std::ranges::sort(inside);
    inside.erase(std::unique(inside.begin(), inside.end()), inside.end());
    model.domains.push_back({inside, 0.001 * (i + 1), {}});
  }
  return model;
}

}  // namespace

TEST_CASE("the table has the chance of a loss, of one more zone, and every importance, to twelve digits") {
  std::mt19937 random(20260401);
  int tiny = 0;
  for (int round = 0; round < test::cases(250); ++round) {
    CAPTURE(round);
    chance::LossModel model = uncertain(random_loss_model(random));
    model.domains.push_back({{0}, 0, {}});
    const int managers = static_cast<int>(model.manager_p.size());
    const chance::StateTable table = chance::tabulate(model).value();
    const Exact loss = exact_loss(model);
    CHECK(is_near(chance::loss_in(table, model.fatal), loss));
    if (loss > 0 && loss < Exact(1e-15)) ++tiny;

    const double new_p = 0.625;
    const chance::LossModel more = with_new_manager(model, new_p, -1);
    CHECK(is_near(chance::loss_in(table, more.fatal, -1, new_p), exact_loss(more)));
    const int giver = pick(random, managers);
    const chance::LossModel moved = with_new_manager(model, new_p, giver);
    CHECK(is_near(chance::loss_in(table, moved.fatal, giver, new_p), exact_loss(moved)));

    const chance::Importances found = chance::importance_in(table, model);
    const auto difference = [&](const auto& part) {
      chance::LossModel down = model, up = model;
      part(down) = 1;
      part(up) = 0;
      return exact_loss(down) - exact_loss(up);
    };
    for (std::size_t d = 0; d < model.domains.size(); ++d)
      CHECK(is_near(found.domains[d], difference([&](chance::LossModel& of) -> double& { return of.domains[d].p; })));
    for (std::size_t m = 0; m < model.manager_p.size(); ++m)
      CHECK(is_near(found.managers[m], difference([&](chance::LossModel& of) -> double& { return of.manager_p[m]; })));
  }
  CHECK(tiny > 10);
}

TEST_CASE("the table agrees with the diagram where many domains cross, and has limits") {
  const chance::LossModel model = crossing(20);
  const std::optional<chance::StateTable> table = chance::tabulate(model);
  REQUIRE(table);
  const double in_table = chance::loss_in(*table, model.fatal);
  CHECK(is_near(chance::loss_probability(model, {.diagram = 4'000'000}).probability, Exact(in_table)));
  CHECK(chance::loss_probability(model, {.diagram = 0}).probability == in_table);
  chance::LossModel certain = model;
  certain.domains[3].p = 1;
  CHECK(!chance::tabulate(certain));
  chance::LossModel large = model;
  large.manager_p.resize(24, 0.01);
  CHECK(!chance::tabulate(large));
}

}  // namespace planner::test::state_table_test
