// Defaults of variables that Docker refuses.
#include <fmt/format.h>

#include "planner/rules/run_rules.hpp"
#include "planner/stackfile/with_defaults.hpp"

namespace planner::rules::default_unusable {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    working_dir: ${FOLDER:-app}
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    working_dir: ${FOLDER:-/app}
)"}};

/// The errors of the rules that pass over values with a variable.
std::vector<text::Finding> errors_in(const stackfile::StackFile& stack) {
  const model::Cluster none;
  const FileAndLayout in{stack, nullptr, none, {}};
  std::vector<text::Finding> errors = run_rules({.files = {&in, 1}}, [](const Rule& each) { return each.on_defaults; });
  std::erase_if(errors, [](const text::Finding& finding) { return finding.severity != text::Severity::error; });
  return errors;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::optional<stackfile::WithDefaults> unset = stackfile::with_defaults(stack);
  if (!unset) return {};
  std::vector<text::Finding> findings = errors_in(unset->stack);
  if (findings.empty()) return {};
  std::set<text::SourceRange> reported;
  for (const text::Finding& finding : errors_in(stack)) reported.insert(finding.where);
  std::erase_if(findings, [&](const text::Finding& finding) {
    return reported.contains(finding.where) || !unset->lines.contains(finding.where.line);
  });
  for (text::Finding& finding : findings) {
    finding.severity = text::Severity::warning;
    finding.message.insert(0, "unless its variable is set, ");
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "default-unusable",
    .severity = text::Severity::warning,
    .summary = "the default of a variable is a value that Docker refuses",
    .why =
        "The value of a variable is known only at the deploy, so other rules pass over it. Its default is in the file, "
        "and counts on the 1 machine that does not set the variable. This rule judges the file once more with all "
        "defaults.\n"
        "Source: https://github.com/docker/cli/blob/master/cli/compose/template/template.go",
    .fix = "Correct the default, or write ${NAME:?} so that the deploy stops without a value.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::default_unusable
