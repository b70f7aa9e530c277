// Keys that neither Swarm nor the Compose Specification has at this place.
#include <fmt/format.h>

#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_key_unknown {
namespace {

text::Finding word(const stackfile::StackFile&, const stackfile::StackTrouble& trouble) {
  const std::size_t dot = trouble.path.rfind('.');
  const bool extension = trouble.path.substr(dot == std::string::npos ? 0 : dot + 1).starts_with("x-");
  return {.message = {trouble.path, "there is no such key here, and docker stack deploy refuses the file"},
          .help = !trouble.detail.empty() ? trouble.detail
                  : extension
                      ? "x- keys are allowed at the top, in a service, a network, a volume, a secret and a config, "
                        "and nowhere else"
                      : "remove the key, or check its indentation"};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::unknown}, word);
}

}  // namespace

extern const RulePage page;  // stack_key_unknown.md

extern const Rule rule{
    .name = "stack-key-unknown",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
    .mend = mend_key_name,
};

}  // namespace planner::rules::stack_key_unknown
