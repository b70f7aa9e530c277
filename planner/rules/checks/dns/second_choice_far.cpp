// Regions whose clients get a region far away when theirs is down.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::second_choice_far {
namespace {

constexpr int kFarKm = 8000;              // a fifth of the way round the earth; our threshold
constexpr int kKmPerMsOfRoundTrip = 100;  // light in fibre: 200 km/ms, there and back

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses) return findings;
  const model::Topology& topology = facts.cluster.topology;
  for (const geodns::SecondChoice& choice : facts.dns_weaknesses->second) {
    if (choice.km < kFarKm) continue;
    const model::Place& region = topology.places[choice.region];
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("while {} is down, its clients get {}, at least {} km away", region.id,
                                                topology.places[choice.next].id, choice.km),
                                    fmt::format("a round trip takes {} ms or more", choice.km / kKmPerMsOfRoundTrip)},
                        .where = region.where,
                        .place = region.id,
                        .help = fmt::format("add a load balancer in a region nearer to {}", region.id)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // second_choice_far.md

extern const Rule rule{
    .name = "second-choice-far",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::second_choice_far
