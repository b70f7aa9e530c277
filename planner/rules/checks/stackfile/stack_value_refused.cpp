// Values that only the engine, or the client halfway through, refuses.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_value_refused {
namespace {

constexpr std::string_view kOnVariable[] = {"variable-in-spec"};

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  text::Finding finding{
      .message = {fmt::format("{} has to be {}", trouble.path, trouble.detail),
                  "docker stack deploy refuses the service, after it has created the networks, secrets and configs"},
      .help = trouble.detail.find("templates") == std::string::npos
                  ? "correct the value; docker stack config does not find this mistake"
                  : R"(correct the name; for braces that the program is to get, write {{"{{"}})"};
  const auto service = std::ranges::find(stack.services, trouble.service, &model::Service::name);
  if (trouble.path.ends_with(".image") && service != stack.services.end() &&
      service->image->find("${") != std::string::npos && stack.planned) {
    finding.same_as = kOnVariable;
    finding.help = R"(to use a variable in the spec, write variables = "deploy" under [stack])";
  }
  return finding;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::ill_formed}, word);
}

}  // namespace

extern const RulePage page;  // stack_value_refused.md

extern const Rule rule{
    .name = "stack-value-refused",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .on_defaults = true,
    .page = page,
    .check = check,
    .mend = mend_condition,
};

}  // namespace planner::rules::stack_value_refused
