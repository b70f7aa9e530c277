// Comments that allow a finding, and are wrong or of no use.
#include <fmt/format.h>

#include "planner/base/text/nearest.hpp"
#include "planner/rules/allow.hpp"
#include "planner/rules/explain/form_errors.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::allow_expired {

std::vector<text::Finding> check(const AllowanceInFile& in) {
  if (!is_over(in.allowance, in.today)) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format("{} was allowed until {}, and is reported again", in.allowance.rule,
                                  last_day_of(in.allowance)),
           .help = "fix what it was allowed for and remove the comment, or write a later day"}};
}

}  // namespace planner::rules::allow_expired

namespace planner::rules::allow_malformed {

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

}  // namespace planner::rules::allow_malformed

namespace planner::rules::allow_unknown_rule {
namespace {

std::string help(std::string_view name) {
  std::vector<std::string_view> names;
  for (const Rule* rule : all_rules()) names.push_back(rule->name);
  const std::string_view near = text::nearest(name, names);
  return near.empty() ? "swarmplan explain lists the rules" : fmt::format("did you mean {}?", near);
}

}  // namespace

std::vector<text::Finding> check(const AllowanceInFile& in) {
  const text::Allowance& allowance = in.allowance;
  if (allowance.rule.empty() || find_rule(allowance.rule) != nullptr) return {};
  const bool form = find_form_error(allowance.rule) != nullptr;
  return {
      {.severity = text::Severity::warning,
       .message =
           form ? fmt::format(
                      "{} cannot be allowed: it is an error of form, and swarmplan does not read a file that has one",
                      allowance.rule)
                : fmt::format("there is no rule {}: this comment silences nothing", allowance.rule),
       .help = form ? "fix what the error names, and remove the comment" : help(allowance.rule)}};
}

}  // namespace planner::rules::allow_unknown_rule

// An allow comment that silences nothing, because what it was for is gone.
namespace planner::rules::allow_unused {

std::vector<text::Finding> check(const UnusedAllowance& in) {
  return {{.severity = text::Severity::info,
           .message = fmt::format("{} is allowed here, and there is no such finding on this line or the next",
                                  in.allowance.rule),
           .help = "remove the comment"}};
}

}  // namespace planner::rules::allow_unused

namespace planner::rules::allow_without_reason {

std::vector<text::Finding> check(const AllowanceInFile& in) {
  const text::Allowance& allowance = in.allowance;
  if (allowance.rule.empty() || !allowance.reason.empty()) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format("{} is allowed without a reason, so swarmplan still reports it", allowance.rule),
           .help = fmt::format("# swarmplan: allow {} because REASON", allowance.rule)}};
}

}  // namespace planner::rules::allow_without_reason
