#include "planner/rules/placement_fix.hpp"

#include <fmt/format.h>

#include "planner/analysis/application/spots.hpp"
#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/analysis/distribution/quorum_advice.hpp"
#include "planner/input/live/manager_trouble.hpp"

namespace planner::rules {
namespace {

/// The facts have the advice on data quorums only if the command asks for all of it.
std::optional<distribution::Advice> advice_on(const Facts& facts, const application::Part& part) {
  const auto known = facts.advice.quorums.find(static_cast<std::size_t>(&part - facts.application.parts.data()));
  if (known != facts.advice.quorums.end()) return known->second;
  return distribution::advise_on_quorum(facts.cluster, facts.application, facts.verdict, part);
}

std::string keep_there_words(const std::vector<std::string>& services) {
  if (services.empty()) return "Name the zone or the host of each member in the spec";
  if (services.size() > 1) return "Label one node for each member, and constrain each service to its node";
  return fmt::format("Label one node for each member, constrain {} to that label, and set max_replicas_per_node: 1",
                     services.front());
}

}  // namespace

std::string managers_fix(const Facts& facts) {
  if (facts.dump && !live::why_repair_first(*facts.dump).empty())
    return "change no role until the other findings on the managers are fixed; then run swarmplan suggest";
  const distribution::Advice advice =
      facts.advice.managers ? *facts.advice.managers : distribution::advise_on_managers(facts.cluster);
  const distribution::Advised advised{facts.cluster.topology, advice};
  const std::string words = distribution::advice_words(advised);
  if (advice.best.seat_changes == 0 && !advice.with_new_site)
    return words.empty() ? "no other placement of the managers on these sites does better: add sites, or lower the goal"
                         : words;
  // A promotion raises the majority at once, which a Swarm with a manager down may not reach.
  return facts.now ? "first start or remove the managers that are down. Then " + words : words;
}

std::string placement_words(const Facts& facts, const application::Part& part) {
  const std::optional<distribution::Advice> advice = advice_on(facts, part);
  if (advice && advice->best.seat_changes == 0 && !advice->with_new_site && !part.fatal_nodes.empty())
    return application::words_of(application::fix_for(facts.cluster, facts.application, part,
                                                      {std::nullopt, application::spot_of(part.fatal_nodes.front())}),
                                 part);
  const std::string words = advice ? distribution::advice_words({facts.cluster.topology, *advice, part.id}) : "";
  if (words.empty()) return fmt::format("spread the members of {} over more failure domains", part.id);
  if (advice->best.seat_changes == 0 && !advice->with_new_site) return words;
  // A new member raises the majority at once, which a quorum with a member down may not reach.
  if (const int down = part.members - part.up; facts.cluster.live && down > 0)
    return fmt::format("{}. If that is not possible, remove {} from {} first, and then {}",
                       application::words_of({application::Change::restore, "", "", {}, {}, down}, part),
                       down == 1 ? "it" : "them", part.id, words);
  if (!advice->now.zones.empty()) return words;
  return words + ". " + keep_there_words(facts.cluster.quorums[*part.quorum].services);
}

std::string part_fix_words(const Facts& facts, const application::Part& part, const application::Fix& fix) {
  bool across_zones = fix.change == application::Change::spread;
  // The nodes that such a fix names may all be in one zone.
  if (fix.change == application::Change::pin || fix.change == application::Change::move) {
    const std::optional<distribution::Advice> advice = advice_on(facts, part);
    across_zones = advice && advice->best.changes > 0 && advice->best.zones.size() > 1;
  }
  return across_zones ? placement_words(facts, part) : application::words_of(fix, part);
}

std::string hit_fix_words(const Facts& facts, const application::Hit& hit, const application::Losable& lost) {
  const application::Part& part = *hit.part;
  if (part.kind == application::Kind::swarm) return managers_fix(facts);
  if (!hit.outcome.stops()) return application::words_to_settle(facts.cluster, part, hit.outcome.cause);
  if (!part.checked()) return fmt::format("give {} a node that may run it", part.id);
  return part_fix_words(facts, part, application::fix_for(facts.cluster, facts.application, part, lost));
}

}  // namespace planner::rules
