// A centralized spec in which no node is a manager.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::no_managers {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  // A dump without managers is one of some nodes only: without a manager nobody could have made it.
  if (facts.cluster.control != model::Control::centralized || facts.dump) return {};
  const model::RoleCounts counts = model::count_roles(facts.cluster.topology);
  if (counts.manager > 0) return {};
  return {{.message = {fmt::format("none of {} is a manager", text::counted(counts.total(), "node")),
                       "there is no Swarm to join"},
           .where = where_of_managers(facts.cluster),
           .help = managers_fix(facts)}};
}

}  // namespace

extern const RulePage page;  // no_managers.md

extern const Rule rule{
    .name = "no-managers",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::no_managers
