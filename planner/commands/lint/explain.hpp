#pragma once
// Explains one rule, or lists all rules.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace planner::lint {

struct Explained {
  bool known = false;  // false: `text` reports an unknown rule and suggests the nearest name
  std::string text;
};

/// Without a name, lists all rules; in the format "markdown" with all their texts, for docs/rules.md.
/// "engines" lists what depends on the release of Docker Engine, for docs/engines.md.
/// `columns`: the width of the terminal; without it the list has one line per rule.
Explained explain_by_name(std::string_view rule, std::string_view format = "text",
                          std::optional<int> columns = std::nullopt);

struct NamedRule {
  std::string_view name;
  std::string_view summary;
};

/// All rules, sorted by name.
std::vector<NamedRule> named_rules();

}  // namespace planner::lint
