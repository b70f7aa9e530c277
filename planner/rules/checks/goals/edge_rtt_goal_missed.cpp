// An edge is farther from the home that serves it than the goal edge_rtt allows.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::edge_rtt_goal_missed {
namespace {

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

}  // namespace

extern const RulePage page;  // edge_rtt_goal_missed.md

extern const Rule rule{
    .name = "edge-rtt-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::edge_rtt_goal_missed
