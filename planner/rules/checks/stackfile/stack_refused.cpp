// Values whose type or syntax `docker stack deploy` refuses.
#include <fmt/format.h>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_refused {
namespace {

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  std::string cure = port_range_cure(stack, trouble);
  const std::string last = trouble.path.substr(trouble.path.rfind('.') + 1);
  if (trouble.pattern.starts_with("services.*.") && trouble.pattern.ends_with(".*") &&
      docker::find_compose_key("services.*", last) != nullptr)
    cure = fmt::format("if {} is indented too deep, move it to services.{}", last, trouble.service);
  if (is_form_of_compose(trouble)) cure = kConvertTheFile;
  if (cure.empty() && !stack.planned)
    cure = "correct the value. If docker compose accepts it, run `swarmplan init` instead, which converts the file";
  if (trouble.path == "version") cure = "version: \"3.8\"; lint then names the keys that this format lacks";
  return {
      .message = {fmt::format("{} has to be {}", trouble.path, trouble.detail), "docker stack deploy refuses the file"},
      .help = cure.empty() ? "correct the value, and check the file with docker stack config -c FILE" : cure};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings = report_troubles(stack, {stackfile::StackTrouble::Kind::misshapen}, word);
  for (text::Finding finding : stack.refused) {
    if (finding.help.empty()) finding.help = "see the example of swarmplan explain stack-refused";
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // stack_refused.md

extern const Rule rule{
    .name = "stack-refused",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .on_defaults = true,
    .page = page,
    .check = check,
    .mend = mend_shape,
};

}  // namespace planner::rules::stack_refused
