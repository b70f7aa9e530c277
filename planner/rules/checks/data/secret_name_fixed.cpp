// Secrets and configs from files whose content cannot be changed.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::secret_name_fixed {
namespace {

/// Returns whether the name contains a variable or a digit: "settings-${HASH}", "settings-3".
bool changes(const stackfile::StackObject& object) {
  return object.name.has_variable() || object.name->find_last_of("0123456789") != std::string::npos;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<std::string> fixed;
  std::optional<text::SourceRange> first;
  for (const auto* objects : {&stack.secrets, &stack.configs})
    for (const stackfile::StackObject& object : *objects) {
      if (object.external || !object.from_file || changes(object)) continue;
      fixed.push_back(text::shortened(object.key));
      if (!first || object.where < *first) first = object.where;
    }
  if (!first) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("{} {} a fixed name", text::enumerate(fixed), fixed.size() == 1 ? "has" : "have"),
                       "Swarm cannot change a secret or config, so the next deploy fails if you edit its file"},
           .where = *first,
           .help = "put a version or a hash of the file into the name, as in name: settings-${HASH}"}};
}

}  // namespace

extern const RulePage page;  // secret_name_fixed.md

extern const Rule rule{
    .name = "secret-name-fixed",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .minor_hints = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::secret_name_fixed
