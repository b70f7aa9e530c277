// Rates the summary at the top of the report, to choose its colour and its icon.
#include <algorithm>

#include "planner/analysis/quorum/unplaced_managers.hpp"
#include "planner/output/page/page_parts.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::page {

application::State first_verdict(const rules::Facts& facts) {
  using application::State;
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control == model::Control::centralized && cluster.has_layout() && !facts.quorum)
    return cluster.live ? State::unknown : State::stops;
  const report::ReportContext context(facts, report::Length::page);
  if (report::has_bad_news(context) || !report::count_missed_goals(context).empty()) return State::stops;
  State worst = State::works;
  if (!facts.verdict.unchecked.empty() ||
      (facts.quorum && (!facts.quorum->parting_proved || quorum::find_doubt(cluster, *facts.quorum))))
    worst = State::unknown;
  const bool given_up =
      std::ranges::any_of(facts.swarm_now.services, [](const auto& each) { return each.given_up.has_value(); });
  if (std::ranges::any_of(cluster.topology.pools, &model::Pool::down) || given_up ||
      (facts.capacity && facts.capacity->now.fits == capacity::Fits::no))
    worst = State::may_stop;
  const auto is_beyond = [&](const application::Weakness& each) {
    return report::is_beyond_goals(context, *each.hit.part);
  };
  const bool within_goals =
      !facts.verdict.weaknesses.empty() && std::ranges::all_of(facts.verdict.weaknesses, is_beyond);
  for (const auto& [level, state] : facts.verdict.states)
    if (!within_goals || state <= State::recovers) worst = std::max(worst, state);
  return worst;
}

}  // namespace planner::page
