// More managers than Docker recommends, or than the goals allow.
#include <fmt/format.h>

#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::manager_count_high {
namespace {

using distribution::kMostRecommended;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum) return {};
  const int managers = facts.quorum->managers;
  const std::optional<model::MaxManagers>& stated = facts.cluster.goals.max_managers;
  if (stated && !facts.limits.max_managers->met)
    return {{.severity = text::Severity::error,
             .message = fmt::format("the layout has {}, but the goal max_managers allows {}",
                                    text::counted(managers, "manager"), stated->count),
             .where = stated->where,
             .help = managers_fix(facts)}};
  if (stated || managers <= kMostRecommended) return {};
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("{} managers, but Docker recommends at most {}", managers, kMostRecommended),
                       fmt::format(
                           "every change waits until {} of them have written it (max_managers in [goals] allows more)",
                           facts.quorum->majority)},
           .where = where_of_managers(facts.cluster),
           .help = managers_fix(facts)}};
}

}  // namespace

extern const RulePage page;  // manager_count_high.md

extern const Rule rule{
    .name = "manager-count-high",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_count_high
