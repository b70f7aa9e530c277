// A single link without which no side holds a majority.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::quorum_lost_with_link {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"(# swarmplan: allow manager-count-even because it shows a link
[cluster]  # swarmplan: allow two-sites-only because it shows a link
name = "halves"

[ams]  # swarmplan: allow quorum-lost-with-domain because it shows a link
a = { managers = 1 }
b = { managers = 1 }

[lon]  # swarmplan: allow quorum-lost-with-domain because it shows a link
a = { managers = 1 }
b = { managers = 1 }

[[links]]
between = ["ams", "lon"]
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([ams]
a = { managers = 1 }
b = { managers = 1 }
[lon]
a = { managers = 1 }
b = { managers = 1 }
[par]
a = { managers = 1 }

[[links]]
between = ["ams", "lon", "par"]
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.partitions || !facts.quorum) return findings;
  for (const std::vector<links::RoutingElement>& set : facts.partitions->found.link_cuts.sets) {
    if (set.size() != 1) continue;
    const auto link = static_cast<std::size_t>(set.front().index);
    const auto& [from, to] = facts.partitions->links[link];
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format(
             "cutting the link between {} and {} leaves no side with the {} of {} managers that are needed: all of "
             "them stay up, but nothing can be deployed, scaled or restarted until the link is back",
             from, to, facts.quorum->majority, facts.quorum->managers),
         .where = facts.partitions->link_where[link],
         .place = from,
         .help = "add a second path between the two sides, or move managers so that one side has a majority of an odd "
                 "number"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "quorum-lost-with-link",
    .severity = text::Severity::warning,
    .in_story = true,
    .summary = "one link holds the quorum together",
    .why =
        "Managers that are up but cannot reach each other form no majority. Where a single link joins two halves of "
        "the managers, or one site of an even number, its loss stops the Swarm although no machine is down; and "
        "forcing a new cluster on one side then makes two Swarms. Once a spec has links, regions reach each other only "
        "over links.\n"
        "Source: https://docs.docker.com/engine/swarm/raft/",
    .fix =
        "Add a second path between the sides (a link from either to a third place is enough), or use an odd number of "
        "managers with more than half on one side.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::quorum_lost_with_link
