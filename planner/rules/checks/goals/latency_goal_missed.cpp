// A manager that may lead needs longer to commit than the goal commit_latency allows.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::latency_goal_missed {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::StatedTime>& goal = facts.cluster.goals.commit_latency;
  if (!goal || !facts.quorum) return {};
  const double limit = goal->seconds * 1000;
  if (!facts.latency.latency) {
    const std::string& reason = facts.latency.reason;
    return {{.message = {fmt::format("the goal to commit in {} could not be judged", text::milliseconds(limit)),
                         reason.empty() ? "the spec gives no round-trip time" : reason},
             .where = goal->where,
             .help = "give rtt_ms in [[links]], a matrix in [latency], or a location to every region"}};
  }
  const links::Latency& latency = *facts.latency.latency;
  if (facts.limits.commit_latency->met) return {};
  const auto worst = std::ranges::max_element(latency.leaders, {}, &links::Leader::commit_ms);
  const std::string& place = facts.cluster.topology.places[worst->place].id;
  return {
      {.message =
           {fmt::format("the goal to commit in {} is missed", text::milliseconds(limit)),
            fmt::format(
                "with the leader in {} a change takes {}{}, the round trip to the {} of {} managers that must write it",
                place, text::milliseconds(latency.worst_ms), latency.estimated ? " (estimated from coordinates)" : "",
                facts.quorum->majority, facts.quorum->managers)},
       .where = goal->where,
       .place = place,
       .help = managers_fix(facts)}};
}

}  // namespace

extern const RulePage page;  // latency_goal_missed.md

extern const Rule rule{
    .name = "latency-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::latency_goal_missed
