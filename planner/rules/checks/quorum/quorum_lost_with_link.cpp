// A single link without which no side holds a majority.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::quorum_lost_with_link {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.partitions || !facts.quorum) return findings;
  for (const std::vector<links::RoutingElement>& set : facts.partitions->found.link_cuts.sets) {
    if (set.size() != 1) continue;
    const auto link = static_cast<std::size_t>(set.front().index);
    const auto& [from, to] = facts.partitions->links[link];
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format(
                         "cutting the link between {} and {} leaves no side with the {} of {} managers that are needed",
                         from, to, facts.quorum->majority, facts.quorum->managers),
                     "all of them stay up, but nothing can be deployed, scaled or restarted until the link is back"},
         .where = facts.partitions->link_where[link],
         .place = from,
         .help = "add a second path between the two sides, or move managers so that one side has a majority of an odd "
                 "number"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // quorum_lost_with_link.md

extern const Rule rule{
    .name = "quorum-lost-with-link",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::quorum_lost_with_link
