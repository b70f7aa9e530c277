// Goals on the edges.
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

}  // namespace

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

}  // namespace planner::rules::edge_goal_missed

namespace planner::rules::edge_rtt_goal_missed {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.edges.rtt) return {};
  const edges::EdgeRttJudged& judged = *facts.edges.rtt;
  const text::SourceRange where = facts.cluster.goals.edge_rtt->where;
  const std::string allowed = text::milliseconds(judged.allowed_ms);
  std::vector<text::Finding> findings;
  if (judged.unknown > 0)
    findings.push_back({.message = {fmt::format("the goal to have a home within {} could not be judged for {}", allowed,
                                                text::counted(judged.unknown, "edge")),
                                    fmt::format("the spec gives no round-trip time to the home that serves {}",
                                                judged.unknown == 1 ? "it" : "them")},
                        .where = where,
                        .help = "give rtt_ms in [[links]], a matrix in [latency], or a location to every region"});
  if (judged.met()) return findings;
  const std::string& edge = facts.cluster.topology.places[*judged.edge].id;
  findings.push_back(
      {.message = {fmt::format("the goal to have a home within {} is missed", allowed),
                   fmt::format("{} is {} from {}, which serves it{}{}", edge, text::milliseconds(judged.found_ms),
                               facts.cluster.topology.places[*judged.home].id,
                               judged.estimated ? " (estimated from coordinates)" : "",
                               judged.light_ms
                                   ? fmt::format("; no link can help, because light needs {} to the nearest region",
                                                 text::milliseconds(*judged.light_ms))
                                   : "")},
       .where = where,
       .place = edge,
       .help = judged.light_ms
                   ? fmt::format("a region near {}, or a higher goal", edge)
                   : fmt::format("put a nearer region first in home of {}, or give it a shorter link", edge)});
  return findings;
}

}  // namespace planner::rules::edge_rtt_goal_missed
