// Reports a zone that holds more than two thirds of the nodes that run tasks, but not all of them.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::rules::workers_mostly_in_one_zone {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (sites_of(topology, model::Level::zone).size() < 2) return {};
  const int total = facts.workers.total();
  for (const model::DomainIndex index : facts.workers.after.indices()) {
    const model::FailureDomain& domain = topology.domains[index];
    const int left = facts.workers.after[index].most;
    if (domain.level != "zone" || left == 0 || 3 * left >= total) continue;
    return {{.severity = text::Severity::info,
             .message = {fmt::format("{} holds {} of the {} nodes that run tasks", domain.id, total - left, total),
                         fmt::format("when it fails, the other {} must carry the whole load",
                                     left == 1 ? "one" : std::to_string(left))},
             .where = domain.where,
             .place = domain.id,
             .help = workers_fix(facts, domain)}};
  }
  return {};
}

}  // namespace

extern const RulePage page;  // workers_mostly_in_one_zone.md

extern const Rule rule{
    .name = "workers-mostly-in-one-zone",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::workers_mostly_in_one_zone
