// Question: how probable is it that no connected side holds a majority of managers that are up?
// Model: loss_model.hpp and routing.hpp. Domains, managers and links fail independently. A place that is down passes no
// traffic. A site is down if all its parts are.
//
// Idea: a majority is more than half, so at most one side has enough managers even if all of them are up. A manager is
// lost if it is down, or if its site is outside that side. The quorum is lost if `fatal` managers or more are.
//
// Whether a site is outside depends on links that the diagram asks about much later, so it would have to remember the
// managers of every side until then. Instead, each site gets one more variable, which guesses the answer in advance,
// and the cases with a wrong guess are excluded. A guess has the probability 1/2, and exactly one set of guesses is
// right, so the result is doubled for each of them.
//
// Example: sites a b c in a row, a manager in each, majority 2; only b has p = 0.01. While b is up, no site is outside,
// and no manager is lost. While b is down, no side has two managers, so all three are outside. The result is 0.01.
//
// Cost: the diagram grows with the number of ways in which the sites so far can be divided into sides.
// Source: variables that are defined by a formula, as in Chavira and Darwiche, On probabilistic inference by weighted
// model counting, 2008.
#include "planner/analysis/chance/loss_with_links.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "planner/analysis/chance/failure_variables.hpp"
#include "planner/analysis/links/side_formulas.hpp"
#include "planner/base/graph/count_distribution.hpp"
#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

using graph::Formula;

/// The sum is as small as 2^−sites before it is doubled, and a double ends at 2^−1022.
constexpr int kMostGuesses = 500;
/// A step of the diagram takes about as long as this many steps of CountDistribution.
constexpr std::int64_t kChancesPerStep = 100;

std::vector<int> domains_that_fail(const LossModel& model) {
  std::vector<int> domains;
  for (int domain = 0; domain < std::ssize(model.domains); ++domain)
    if (model.domains[at(domain)].p > 0) domains.push_back(domain);
  return domains;
}

class LinkedLoss {
 public:
  LinkedLoss(const LossModel& model, const links::Routing& routing, std::int64_t steps)
      : routing_(routing),
        variables_(model, domains_that_fail(model), steps),
        sites_(links::graph_of(routing).graph, links::managers_by_site(routing)),
        parts_of_site_(at(routing.sites)),
        managers_of_part_(routing.site_of_part.size()),
        part_is_down_(routing.site_of_part.size(), graph::kNever),
        link_is_down_(routing.links.size()) {
    for (int part = 0; part < std::ssize(routing.site_of_part); ++part)
      parts_of_site_[at(routing.site_of_part[at(part)])].push_back(part);
    for (int manager = 0; manager < std::ssize(routing.part_of_manager); ++manager)
      managers_of_part_[at(routing.part_of_manager[at(manager)])].push_back(manager);
  }

  /// Returns nullopt if the steps run out.
  std::optional<double> chance_of_losing(int fatal) {
    std::vector<bool> is_earlier(at(routing_.sites), false);
    for (const int site : sites_.order) {
      add_site(site);
      add_hops_to_earlier(site, is_earlier);
      is_earlier[at(site)] = true;
    }
    graph::DecisionDiagram& diagram = variables_.diagram;
    if (std::ssize(guesses_) > kMostGuesses) return std::nullopt;
    const graph::Count all_guesses = diagram.count(manager_is_lost_);
    const graph::Count lost = diagram.unless(all_guesses, some_guess_is_wrong());
    if (diagram.has_run_out()) return std::nullopt;
    graph::CountDistribution distribution(diagram, lost, fatal);
    if (distribution.cost() > kChancesPerStep * diagram.steps_left()) return std::nullopt;
    return std::ldexp(graph::chance_of_at_least(fatal, distribution.evaluate(variables_.p)),
                      static_cast<int>(guesses_.size()));
  }

 private:
  struct Guess {
    int site = 0;
    Formula is_outside = graph::kNever;
  };

  void add_site(int site) {
    graph::DecisionDiagram& diagram = variables_.diagram;
    if (sites_.managers[at(site)] > 0) guesses_.push_back({site, variables_.fails(0.5)});
    Formula all_parts_are_down = graph::kAlways;
    for (const int part : parts_of_site_[at(site)]) {
      const Formula is_down = part_is_down_[at(part)] = variables_.part_is_down(part);
      all_parts_are_down = diagram.both(all_parts_are_down, is_down);
      for (const int manager : managers_of_part_[at(part)]) {
        const Formula with_its_place = diagram.either(guesses_.back().is_outside, is_down);
        manager_is_lost_.push_back(diagram.either(with_its_place, variables_.manager_is_down(manager)));
      }
    }
    if (!parts_of_site_[at(site)].empty()) sites_.is_lost[at(site)] = all_parts_are_down;
  }

  Formula link_is_down(std::size_t link) {
    const double p = routing_.links[link].p;
    if (!link_is_down_[link])
      link_is_down_[link] = p <= 0 ? graph::kNever : p >= 1 ? graph::kAlways : variables_.fails(p);
    return *link_is_down_[link];
  }

  void add_hops_to_earlier(int site, const std::vector<bool>& is_earlier) {
    for (std::size_t link = 0; link < routing_.links.size(); ++link)
      for (const links::Join& join : routing_.links[link].joins) {
        if (!(join.from == site && is_earlier[at(join.to)]) && !(join.to == site && is_earlier[at(join.from)]))
          continue;
        Formula is_closed = link_is_down(link);
        for (const int part : {join.from_part, join.to_part})
          if (part >= 0) is_closed = variables_.diagram.either(is_closed, part_is_down_[at(part)]);
        sites_.add_hop(join.from, join.to, is_closed);
      }
  }

  Formula some_guess_is_wrong() {
    graph::DecisionDiagram& diagram = variables_.diagram;
    const std::vector<links::SideFormulas> sides = links::side_formulas(diagram, sites_);
    Formula is_wrong = graph::kNever;
    for (const Guess& guess : guesses_) {
      Formula is_outside = graph::kAlways;
      for (const links::SideFormulas& side : sides)
        is_outside = diagram.both(is_outside, diagram.either(side.lacks_majority, side.is_cut_off[at(guess.site)]));
      is_wrong = diagram.either(is_wrong, diagram.differ(guess.is_outside, is_outside));
    }
    return is_wrong;
  }

  const links::Routing& routing_;
  FailureVariables variables_;
  links::FallibleSites sites_;
  std::vector<std::vector<int>> parts_of_site_, managers_of_part_;
  std::vector<Formula> part_is_down_;
  std::vector<std::optional<Formula>> link_is_down_;
  std::vector<Guess> guesses_;
  std::vector<Formula> manager_is_lost_;
};

}  // namespace

LossWithLinks loss_with_links(const LossModel& model, const links::Routing& routing, std::int64_t steps) {
  const auto fallible =
      std::ranges::count_if(routing.links, [](const links::RoutingLink& link) { return link.p > 0 && link.p < 1; });
  if (fallible > kMostFallibleLinks)
    return {{}, fmt::format("{} fallible links, more than {}", fallible, kMostFallibleLinks)};
  const std::optional<double> probability = LinkedLoss(model, routing, steps).chance_of_losing(model.fatal);
  return {probability, probability ? "" : "too many states of failure domains and links"};
}

}  // namespace planner::chance
