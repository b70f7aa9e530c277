// An allow comment whose last day is over.
#include <fmt/format.h>

#include "planner/rules/allow.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::allow_expired {
namespace {

constexpr text::SourceFile bad[] = {
    {"cluster.toml", R"(# swarmplan: allow manager-count-low because two more machines are ordered until 2024-03-31
[fra]
a = { managers = 3 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 3 }
)"}};

std::vector<text::Finding> check(const AllowanceInFile& in) {
  if (!is_over(in.allowance, in.today)) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format("{} was allowed until {}, and is reported again", in.allowance.rule,
                                  last_day_of(in.allowance)),
           .help = "fix what it was allowed for and remove the comment, or write a later day"}};
}

}  // namespace

extern const Rule rule{
    .name = "allow-expired",
    .severity = text::Severity::warning,
    .summary = "the last day of an allow comment is over",
    .why =
        "`because REASON until 2027-01-31` silences a finding to the end of that day, in UTC. From the next day on the "
        "comment silences 0 findings, so that what was put off is not forgotten. `lint` alone looks at the date.",
    .fix = "Fix the finding and remove the comment, or write a later day.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::allow_expired
