// An allow comment for a rule that does not exist.
#include <fmt/format.h>

#include "planner/rules/form_errors.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/nearest.hpp"

namespace planner::rules::allow_unknown_rule {
namespace {

constexpr text::SourceFile bad[] = {
    {"cluster.toml", R"(# swarmplan: allow manager-count-odd because four is what we have
[fra]
a = { managers = 3 }
)"}};

constexpr text::SourceFile good[] = {
    {"cluster.toml", R"(# swarmplan: allow manager-count-even because four is what we have
[fra]
a = { managers = 3 }
)"}};

std::string help(std::string_view name) {
  std::vector<std::string_view> names;
  for (const Rule* rule : all_rules()) names.push_back(rule->name);
  const std::string_view near = text::nearest(name, names);
  return near.empty() ? "swarmplan explain lists the rules" : fmt::format("did you mean {}?", near);
}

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

}  // namespace

extern const Rule rule{
    .name = "allow-unknown-rule",
    .severity = text::Severity::warning,
    .summary = "an allow comment names a rule that does not exist",
    .why = "A comment with a misspelt rule silences 0 findings, now and when the finding appears that it is meant for.",
    .fix = "Take the name from the brackets at the end of the finding, or from `swarmplan explain`.",
    .automatic = by_hand::kMeaning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::allow_unknown_rule
