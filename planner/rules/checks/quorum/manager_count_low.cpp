// One or two managers: none may fail.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::manager_count_low {
namespace {

constexpr int kFewestThatTolerateALoss = 3;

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

}  // namespace

extern const RulePage page;  // manager_count_low.md

extern const Rule rule{
    .name = "manager-count-low",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_count_low
