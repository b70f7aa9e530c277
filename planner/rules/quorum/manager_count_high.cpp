// More managers than Docker recommends, or than the goals allow.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_count_high {
namespace {

// A recommendation; Swarm enforces no limit: docs.docker.com/engine/swarm/how-swarm-mode-works/nodes/
constexpr int kMostRecommended = 7;

std::string fewer_words(int most) {
  const int odd = most % 2 == 0 ? most - 1 : most;
  return fmt::format("{} tolerate {} down", text::counted(odd, "manager"), odd - quorum::majority_of(odd));
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum) return {};
  const int managers = facts.quorum->managers;
  const std::optional<model::MaxManagers>& stated = facts.cluster.goals.max_managers;
  if (stated && !facts.limits.max_managers->met)
    return {{.severity = text::Severity::error,
             .message = fmt::format("the layout has {}, but the goal max_managers allows {}",
                                    text::counted(managers, "manager"), stated->count),
             .where = stated->where,
             .help = fmt::format("remove {}, or raise max_managers", managers - stated->count)}};
  if (stated || managers <= kMostRecommended) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format(
               "{} managers, but Docker recommends at most {}: every change waits until {} of them have written it",
               managers, kMostRecommended, facts.quorum->majority),
           .where = facts.cluster.where,
           .help = fmt::format("{}; make the others workers, or set max_managers = {} in [goals]",
                               fewer_words(kMostRecommended), managers)}};
}

}  // namespace

extern const RulePage page;  // manager_count_high.md

extern const Rule rule{
    .name = "manager-count-high",
    .severity = text::Severity::error,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_count_high
