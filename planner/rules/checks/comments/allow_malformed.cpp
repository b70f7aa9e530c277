// A comment that starts with "# swarmplan:" but is not a valid allow comment.
#include <fmt/format.h>

#include "planner/rules/allow.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::allow_malformed {
namespace {

std::vector<text::Finding> check(const AllowanceInFile& in) {
  const text::Allowance& allowance = in.allowance;
  if (const std::string_view day = wrong_day_of(allowance); !day.empty())
    return {{.severity = text::Severity::warning,
             .message = {fmt::format("\"until {}\" ends nothing", day),
                         fmt::format("{} stays allowed for ever", allowance.rule)},
             .help = "write the last day as year, month and day: until 2027-01-31"}};
  if (!allowance.rule.empty()) return {};
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("\"{}\" silences nothing", allowance.text),
                   "it is not of the form # swarmplan: allow RULE because REASON"},
       .help =
           "write # swarmplan: allow RULE because REASON, all on one line, or start the comment with another word"}};
}

}  // namespace

extern const RulePage page;  // allow_malformed.md

extern const Rule rule{
    .name = "allow-malformed",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::allow_malformed
