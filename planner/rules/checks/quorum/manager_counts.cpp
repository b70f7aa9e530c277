// The number of managers.
#include <fmt/format.h>

#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::manager_count_even {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers % 2 != 0) return {};
  if (!replaced_managers(facts).empty()) return {};  // the fix is that of manager-replaced
  const quorum::Quorum& quorum = *facts.quorum;
  const int fewer = quorum.managers - 1;
  const std::string fewer_words =
      fewer == 1 ? "one manager has the same fault tolerance"
                 : fmt::format("{} managers need {} and tolerate the same", fewer, quorum::majority_of(fewer));
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("{} managers need a majority of {} and tolerate {} down; {}", quorum.managers,
                                   quorum.majority, quorum.tolerated, fewer_words),
                       "the last manager only adds one more that can fail"},
           .where = where_of_managers(facts.cluster),
           .help = managers_fix(facts)}};
}

}  // namespace planner::rules::manager_count_even

namespace planner::rules::manager_count_high {
namespace {

using distribution::kMostRecommended;

}  // namespace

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

}  // namespace planner::rules::manager_count_high

namespace planner::rules::manager_count_low {
namespace {

constexpr int kFewestThatTolerateALoss = 3;

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers >= kFewestThatTolerateALoss) return {};
  const quorum::Quorum& quorum = *facts.quorum;
  // One manager is no better than several in its place. Other rules report the place of two.
  const model::FailureDomain* place = quorum.managers == 1 ? domain_of_all_managers(facts) : nullptr;
  return {{.severity = place ? severity_of_lost_quorum(facts.cluster, place->level) : text::Severity::warning,
           .message = {fmt::format("{}, and {} needed", text::counted(quorum.managers, "manager"), quorum.majority),
                       "while one is down, even for a restart, nothing can be deployed, scaled or restarted"},
           .where = where_of_managers(facts.cluster),
           .help = managers_fix(facts)}};
}

}  // namespace planner::rules::manager_count_low

namespace planner::rules::no_managers {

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

}  // namespace planner::rules::no_managers
