// Keys from a later version of the format than that of the file.
#include <fmt/format.h>

#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_key_too_new {
namespace {

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  return {.message = {fmt::format("{} came with version 3.{} of the format, and this file says 3.{}", trouble.path,
                                  trouble.since, stack.version),
                      "docker stack deploy refuses it"},
          .help = fmt::format("version: \"3.{}\"", trouble.since)};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::too_new}, word);
}

}  // namespace

extern const RulePage page;  // stack_key_too_new.md

extern const Rule rule{
    .name = "stack-key-too-new",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
    .mend = mend_version,
};

}  // namespace planner::rules::stack_key_too_new
