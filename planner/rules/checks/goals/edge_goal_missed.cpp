// A loss that the goal edges covers leaves an edge without a home.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::edge_goal_missed {
namespace {

text::Finding missed(const model::Topology& topology, const model::EdgeGoal& goal,
                     const edges::EdgeGoalJudged& judged) {
  const std::string& first = topology.places[judged.dark.front()].id;
  const std::string dark = text::enumerate(model::place_ids(topology, judged.dark));
  text::Finding finding{.where = goal.where, .place = first};
  finding.message = {fmt::format("the goal to serve every edge after the loss of any {} is missed",
                                 text::counted(goal.count, goal.level)),
                     ""};
  if (judged.lost.empty()) {
    finding.message += fmt::format("no home serves {} even now", dark);
    finding.help = fmt::format("give {} a home with a load balancer", first);
    return finding;
  }
  finding.message +=
      fmt::format("without {} no home serves {}", text::enumerate(text::domain_names(judged.lost)), dark);
  if (judged.homes > 0) {
    finding.message += fmt::format(", and no link can help: the homes of {} are in {}", first,
                                   text::counted(judged.homes, goal.level));
    finding.help = fmt::format("name a home in one more {}: home = [\"…\", …] of {}", goal.level, first);
    return finding;
  }
  finding.help = fmt::format(
      "link {} directly to a home that does not depend on {}, or name one more home; swarmplan report --format json "
      "lists every loss that leaves an edge dark",
      first, text::join(text::domain_names(judged.lost), " or "));
  return finding;
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const std::vector<model::EdgeGoal>& goals = facts.cluster.goals.edges;
  for (std::size_t i = 0; i < facts.edges.goals.size(); ++i) {
    const edges::EdgeGoalJudged& judged = facts.edges.goals[i];
    if (!judged.met)
      findings.push_back(missed(facts.cluster.topology, goals[i], judged));
    else if (!judged.proved)
      findings.push_back(
          {.message = {fmt::format(
                           "the goal to serve every edge after the loss of any {} is neither proved nor disproved",
                           text::counted(goals[i].count, goals[i].level)),
                       "there are too many losses to try"},
           .where = goals[i].where,
           .help = "ask for fewer losses at once"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // edge_goal_missed.md

extern const Rule rule{
    .name = "edge-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::edge_goal_missed
