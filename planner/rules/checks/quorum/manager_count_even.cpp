// An even number of managers: the last one adds no tolerance.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::manager_count_even {
namespace {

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

}  // namespace

extern const RulePage page;  // manager_count_even.md

extern const Rule rule{
    .name = "manager-count-even",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_count_even
