// An allow comment without a reason.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::allow_without_reason {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"(# swarmplan: allow manager-count-even
[fra]
a = { managers = 3 }
)"}};

constexpr text::SourceFile good[] = {
    {"cluster.toml", R"(# swarmplan: allow manager-count-even because the fifth machine comes in May
[fra]
a = { managers = 3 }
)"}};

std::vector<text::Finding> check(const AllowanceInFile& in) {
  const text::Allowance& allowance = in.allowance;
  if (allowance.rule.empty() || !allowance.reason.empty()) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format("{} is allowed without a reason, so swarmplan still reports it", allowance.rule),
           .help = fmt::format("# swarmplan: allow {} because REASON", allowance.rule)}};
}

}  // namespace

extern const Rule rule{
    .name = "allow-without-reason",
    .severity = text::Severity::warning,
    .summary = "an allow comment gives no reason",
    .why =
        "Without the reason the next reader of the file cannot distinguish a decision from a shortcut. A comment "
        "without `because` and at least 1 word after it silences 0 findings.",
    .fix = "Write after the rule: because REASON. If there is no reason, fix what the finding names.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::allow_without_reason
