// Secrets and configs from files whose content cannot be changed.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::secret_name_fixed {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    configs: [settings]
configs:
  settings:
    file: ./settings.txt
)"},
                                    {"settings.txt", "level = info\n"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    configs: [settings]
configs:
  settings:
    name: settings-${SETTINGS_HASH}
    file: ./settings.txt
)"},
                                     {"settings.txt", "level = info\n"}};

/// Returns whether the name contains a variable or a digit: "settings-${HASH}", "settings-3".
bool changes(const stackfile::StackObject& object) {
  if (!object.name) return false;
  const std::string& name = object.name->text;
  return name.find('$') != std::string::npos || name.find_last_of("0123456789") != std::string::npos;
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
           .message = fmt::format("{} {} one name for any content: once deployed, a changed file is refused",
                                  text::enumerate(fixed), fixed.size() == 1 ? "has" : "have"),
           .where = *first,
           .help = "name: NAME-${HASH} with a hash of the file, so that new content is a new object"}};
}

}  // namespace

extern const Rule rule{
    .name = "secret-name-fixed",
    .severity = text::Severity::info,
    .summary = "a secret or config from a file, with a name that does not change with the content",
    .why =
        "Swarm keeps the content of secrets and configs forever. The first deployment works; with another content "
        "in the file the next is refused (only updates to Labels are allowed), and taking the old one away fails "
        "while 1 service uses it. Seen on engines 20.10, 26.1 and 28.\n"
        "Source: https://github.com/moby/moby/issues/35048",
    .fix = "Put a hash or a version into `name`; the key by which services call it stays. `swarmplan stack` does so.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::secret_name_fixed
