// Two sites with managers in both: no distribution of managers survives the loss of either.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/sites.hpp"

namespace planner::rules::two_sites_only {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
# swarmplan: allow quorum-lost-with-domain because there is no third room
a = { managers = 2 }
b = { managers = 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 1 }
b = { managers = 1 }
c = { managers = 1 }
)"}};

int managers_in(const Facts& facts, model::PlaceIndex place) {
  for (const quorum::DomainQuorum& result : facts.quorum->domains)
    if (facts.cluster.topology.domains[result.domain].place == place) return result.managers;
  return 0;
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::optional<model::Level> level = quorum::outermost_level(topology);
  if (!level) return {};
  const std::vector<model::PlaceIndex> sites = sites_of(topology, *level);
  if (sites.size() != 2) return {};
  const int first = managers_in(facts, sites[0]);
  const int second = managers_in(facts, sites[1]);
  // With two groups, managers in a region without a group are a third site.
  if (first == 0 || second == 0 || first + second != facts.quorum->managers) return {};
  return {{.severity = text::Severity::info,
           .message = fmt::format("{} and {} are the only {}s, with {} and {} of {} managers: one of two always holds "
                                  "half or more, so no distribution survives the loss of either",
                                  place_at(topology, sites[0]).id, place_at(topology, sites[1]).id,
                                  model::name_of(*level), first, second, facts.quorum->managers),
           .where = facts.cluster.where,
           .help = fmt::format("put a small manager in a third {}; it need not run anything else",
                               model::name_of(*level))}};
}

}  // namespace

extern const Rule rule{
    .name = "two-sites-only",
    .severity = text::Severity::info,
    .in_story = true,
    .summary = "two sites with managers in both can never be made safe",
    .why =
        "With N managers in two sites one of them holds at least N/2, and at most (N - 1)/2 may be lost. So 2-2, 3-2 "
        "and 4-3 all stop with the larger site, and an even split stops with either. Sites are groups, regions or "
        "zones: the outermost level that has more than one. Edges do not count.\n"
        "Sources: https://docs.docker.com/engine/swarm/admin_guide/#distribute-manager-nodes, "
        "https://github.com/moby/moby/issues/26491",
    .fix =
        "Add a third site with one manager as a witness: 2-2-1 survives the loss of any one site. If there is no third "
        "site, put all managers but a minority in the site that should go on, and write down how to recover the other.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::two_sites_only
