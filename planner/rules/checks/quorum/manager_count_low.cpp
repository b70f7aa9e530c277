// One or two managers: none may fail.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::manager_count_low {
namespace {

constexpr int kFewestThatTolerateALoss = 3;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers >= kFewestThatTolerateALoss) return {};
  const quorum::Quorum& quorum = *facts.quorum;
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("{}, and {} needed", text::counted(quorum.managers, "manager"), quorum.majority),
                       "while one is down, even for a restart, nothing can be deployed, scaled or restarted"},
           .where = facts.cluster.where,
           .help = managers_fix(facts)}};
}

}  // namespace

extern const RulePage page;  // manager_count_low.md

extern const Rule rule{
    .name = "manager-count-low",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_count_low
