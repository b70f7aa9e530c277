// A dollar sign in a service of the spec, which does not say whether that is a variable or text.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::variable_in_spec {
namespace {

constexpr const char* kBothLines =
    "under [stack], write `variables = \"deploy\"` for variables, with $$ for one dollar sign, or `variables = "
    "\"plan\"` "
    "for text. A service that runs already has the text, and a database may have kept it as its password";

/// It stands at the table and quotes no value, because the text may be a password.
text::Finding finding_of(const model::StackSource& stack, const model::UndecidedDollars& dollars) {
  std::vector<std::string> shown;
  std::vector<text::HarmfulSetting> settings;
  for (const std::string& path : dollars.paths) {
    shown.push_back(text::shortened(path));
    settings.push_back({stack.name, dollars.service, dollars.service.empty() ? "" : path});
  }
  const std::string owner = dollars.service.empty() ? "the spec" : "services." + dollars.service;
  return {.message = {fmt::format("{} has a $ in {}", owner, text::enumerate(shown)),
                      "the spec does not say whether that is a variable or text, and a wrong guess can deploy a wrong "
                      "password"},
          .where = dollars.where,
          .place = dollars.service.empty() ? "" : stackfile::deployed_name(stack.prefix, dollars.service),
          .help = kBothLines,
          .settings = std::move(settings)};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::StackSource& stack : facts.cluster.stacks)
    for (const model::UndecidedDollars& dollars : stack.undecided_dollars)
      findings.push_back(finding_of(stack, dollars));
  return findings;
}

}  // namespace

extern const RulePage page;  // variable_in_spec.md

extern const Rule rule{
    .name = "variable-in-spec",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::variable_in_spec
