// A password of an env file that decides the conversion, and so enters the stack that the plan writes.
#include <fmt/format.h>

#include <set>
#include <vector>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/index.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::password_in_plan {
namespace {

/// The name or the file of a secret is no password.
bool names_object(const std::string& path) {
  return !path.starts_with("services.") || path.find(".secrets") != std::string::npos ||
         path.find(".configs") != std::string::npos;
}

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.stacks.empty()) return {};
  const model::StackInput* input = facts.cluster.stacks.front().input.get();
  if (input == nullptr) return {};
  std::vector<text::Finding> findings;
  std::set<std::string> named;
  for (const model::FixedVariable& variable : input->outside.fixed) {
    const auto value = variable.scope->known.find(variable.name);
    if (value == variable.scope->known.end() || names_object(variable.path) ||
        !docker::holds_password(variable.name, docker::escape_dollars(value->second)) ||
        !named.insert(variable.name).second)
      continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} has the variable {}, whose value decides the conversion", variable.path,
                                 text::shortened(variable.name)),
                     "the stack file of the plan shows that password in plain text"},
         .file = variable.where.file > 0 ? facts.cluster.compose_source.files[at(variable.where.file)] : "",
         .where = variable.where,
         .help = "keep the password out of this setting, or do not commit the plan"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // password_in_plan.md

extern const Rule rule{
    .name = "password-in-plan",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::password_in_plan
