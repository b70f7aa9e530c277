// An edge is farther from the home that serves it than the goal edge_rtt allows.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::edge_rtt_goal_missed {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([goals]
edge_rtt = "80ms"

[fra]
a = { loadbalancer = 1, services = 2 }
[iad]
a = { loadbalancer = 1, services = 2 }

[ams]
kind = "edge"
home = ["iad", "fra"]
a = { loadbalancer = 1 }

[latency]
ams = { fra = 7, iad = 95 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([goals]
edge_rtt = "80ms"

[fra]
a = { loadbalancer = 1, services = 2 }
[iad]
a = { loadbalancer = 1, services = 2 }

[ams]
kind = "edge"
home = ["fra", "iad"]
a = { loadbalancer = 1 }

[latency]
ams = { fra = 7, iad = 95 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.edges.rtt) return {};
  const edges::EdgeRttJudged& judged = *facts.edges.rtt;
  const text::SourceRange where = facts.cluster.goals.edge_rtt->where;
  const std::string allowed = text::milliseconds(judged.allowed_ms);
  std::vector<text::Finding> findings;
  if (judged.unknown > 0)
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("the goal to have a home within {} could not be judged for {}: the spec "
                                "gives no round-trip time to the home that serves {}",
                                allowed, text::counted(judged.unknown, "edge"), judged.unknown == 1 ? "it" : "them"),
         .where = where,
         .help = "give rtt_ms in [[links]], a matrix in [latency], or a location to every region"});
  if (judged.met()) return findings;
  const std::string& edge = facts.cluster.topology.places[*judged.edge].id;
  findings.push_back(
      {.message =
           fmt::format("the goal to have a home within {} is missed: {} is {} from {}, which serves it{}{}", allowed,
                       edge, text::milliseconds(judged.found_ms), facts.cluster.topology.places[*judged.home].id,
                       judged.estimated ? " (estimated from coordinates)" : "",
                       judged.light_ms ? fmt::format("; no link can help, because light needs {} to the nearest region",
                                                     text::milliseconds(*judged.light_ms))
                                       : ""),
       .where = where,
       .place = edge,
       .help = judged.light_ms
                   ? fmt::format("a region near {}, or a higher goal", edge)
                   : fmt::format("put a nearer region first in home of {}, or give it a shorter link", edge)});
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "edge-rtt-goal-missed",
    .severity = text::Severity::error,
    .summary = "an edge is farther from the home that serves it than [goals] allows",
    .why =
        "Each request that an edge cannot answer from its cache takes at least 1 round trip to its home region. The "
        "rule compares the farthest edge with the goal: the first home that serves it, over the shortest way. It is "
        "a warning for edges whose round trip is unknown. `simulate` compares what is left after a failure.\n"
        "Source: https://appwrite.io/docs/products/network",
    .fix = "Name the nearest region first in `home`, or put a region nearer to the edge.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::edge_rtt_goal_missed
