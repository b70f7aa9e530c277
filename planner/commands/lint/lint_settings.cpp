#include "planner/commands/lint/lint_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/text/gitignore.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/path.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/rules/explain/form_errors.hpp"
#include "planner/rules/joined_findings.hpp"
#include "planner/rules/rule.hpp"

namespace planner::lint {
namespace {

constexpr std::string_view kEverything = "all";
constexpr std::string_view kAdvice = "practice";

std::optional<text::Severity> severity_of(std::string_view word) {
  for (const text::Severity severity : {text::Severity::error, text::Severity::warning, text::Severity::info})
    if (text::name_of(severity) == word) return severity;
  return {};
}

struct SettingsReader {
  std::string_view file;
  SettingsReading reading{};

  void error(text::SourceRange where, std::string message, std::string help) {
    reading.findings.push_back(
        {"invalid-value", text::Severity::error, std::move(message), std::string(file), where, "", std::move(help)});
  }
  void check(const layout::Located<std::string>& name) {
    if (std::string wrong = wrong_rule(name.value); !wrong.empty())
      error(name.where, std::move(wrong), "swarmplan explain lists the rules and their groups");
  }
  std::vector<std::string> names(const layout::Texts& texts) {
    for (const layout::Located<std::string>& name : texts) check(name);
    return layout::values_of(texts);
  }
  template <typename Table>
  void read(const Table& table, std::vector<std::string> files, std::string folder = {}) {
    RuleChoice choice{names(table.select), names(table.ignore), {}, std::move(files), std::move(folder)};
    for (const layout::TextEntry& entry : table.severity) {
      check(entry.key);
      if (const std::optional<text::Severity> severity = severity_of(entry.value.value))
        choice.severity.emplace_back(entry.key.value, *severity);
      else
        error(entry.value.where, fmt::format("lint.severity: \"{}\" is not a severity", entry.value.value),
              "write error, warning or info");
    }
    reading.choices.push_back(std::move(choice));
  }
};

/// How narrow a name is for a rule: its own, its group, all; 0 if it is another's.
int closeness(std::string_view name, const rules::Rule& rule) {
  return name == rule.name ? 3 : name == rules::group_of(rule).name ? 2 : name == kEverything ? 1 : 0;
}

int closest(const std::vector<std::string>& names, const rules::Rule& rule) {
  int best = 0;
  for (const std::string& name : names) best = std::max(best, closeness(name, rule));
  return best;
}

/// Whether the choice turns the rule on or off; nullopt if it does not name it.
std::optional<bool> is_on(const RuleChoice& choice, const rules::Rule& rule) {
  const int on = closest(choice.select, rule), off = closest(choice.ignore, rule);
  if (on == 0 && off == 0) return {};
  return on > off;
}

std::optional<text::Severity> severity_in(const RuleChoice& choice, const rules::Rule& rule) {
  std::optional<text::Severity> found;
  int best = 0;
  for (const auto& [name, severity] : choice.severity)
    if (const int close = closeness(name, rule); close > best) {
      best = close;
      found = severity;
    }
  return found;
}

/// Folders match too, and what is inside them. The match nearest to the file decides.
bool matches(const std::vector<std::string>& files, std::string_view path) {
  const std::vector<text::IgnorePattern> patterns = text::read_gitignore(fmt::format("{}", fmt::join(files, "\n")));
  bool taken = false;
  for (std::size_t end = path.find('/');; end = path.find('/', end + 1)) {
    const bool folder = end != std::string_view::npos;
    const text::IgnorePattern* pattern = text::match_gitignore(patterns, path.substr(0, end), folder);
    if (pattern != nullptr) taken = !pattern->keeps;
    if (!folder) return taken;
  }
}

/// The choices for one file, the last one first.
std::vector<const RuleChoice*> choices_for(std::span<const RuleChoice> choices, std::string_view path) {
  std::vector<const RuleChoice*> found;
  for (std::size_t i = choices.size(); i-- > 0;) {
    const RuleChoice& choice = choices[i];
    if (choice.reaches && !choice.reaches(path)) continue;
    if (choice.files.empty() ||
        (path.starts_with(choice.folder) && matches(choice.files, path.substr(choice.folder.size()))))
      found.push_back(&choice);
  }
  return found;
}

/// The first choice that names the rule decides.
bool is_on(const std::vector<const RuleChoice*>& choices, const rules::Rule& rule) {
  for (const RuleChoice* choice : choices)
    if (const std::optional<bool> said = is_on(*choice, rule)) return *said;
  return rules::group_of(rule).name != kAdvice;
}

std::optional<text::Severity> severity_in(const std::vector<const RuleChoice*>& choices, const rules::Rule& rule) {
  for (const RuleChoice* choice : choices)
    if (const std::optional<text::Severity> severity = severity_in(*choice, rule)) return severity;
  return {};
}

}  // namespace

SettingsReading read_lint_settings(std::string_view toml, std::string_view file, const model::FileLookup& read) {
  layout::SpecReading spec = layout::read_spec(toml, file, read);
  SettingsReader reader{file, {{}, std::move(spec.findings)}};
  if (!spec.spec.lint || !reader.reading.findings.empty()) return std::move(reader.reading);
  const auto add_files = [&](const layout::Texts& files) {
    for (const layout::Located<std::string>& each : files) reader.reading.compose.push_back(path_in(spec.spec, each));
  };
  const auto folder_with = [&](const layout::Texts& patterns) {
    return text::folder_of(layout::path_in(spec.spec, {"file", patterns.front().where}));
  };
  reader.reading.compose = spec.spec.bases;
  if (spec.spec.stack) add_files(spec.spec.stack->compose);
  for (const layout::NamedStackSpec& stack : spec.spec.stacks)
    add_files(stack.files.empty() ? stack.compose : stack.files);
  if (const layout::Texts& patterns = spec.spec.lint->exclude; !patterns.empty())
    reader.reading.excluded.push_back({.files = layout::values_of(patterns), .folder = folder_with(patterns)});
  reader.read(*spec.spec.lint, {});
  for (const layout::LintPathsSpec& paths : spec.spec.lint->paths) {
    if (paths.files.empty())
      reader.error(paths.where, "lint.paths: files is empty, so these settings hold for no file",
                   "write a pattern, such as files = [\"old/\"], or take the table out");
    else
      reader.read(paths, layout::values_of(paths.files), folder_with(paths.files));
  }
  layout::name_bases(spec.bases, reader.reading.findings);
  return std::move(reader.reading);
}

bool is_excluded(std::span<const RuleChoice> excluded, std::string_view path) {
  return !choices_for(excluded, path).empty();
}

bool has_settings_alone(std::string_view toml, std::string_view file) {
  // Reading a large spec is slow. A key in quotes may have escapes.
  if (toml.find("lint") == std::string_view::npos && toml.find('\\') == std::string_view::npos) return false;
  const layout::Spec spec = layout::read_spec(toml, file).spec;
  return spec.lint && spec.places.empty() && !spec.cluster && !spec.defaults && !spec.stack && !spec.network &&
         !spec.dns && spec.services.empty() && spec.stacks.empty() && !spec.extends;
}

bool applies(std::span<const RuleChoice> choices, std::string_view rule, std::string_view path) {
  const rules::Rule* known = rules::find_rule(rule);
  return known == nullptr || is_on(choices_for(choices, path), *known);
}

std::vector<std::string_view> names_of_groups() {
  std::vector<std::string_view> names{kEverything};
  for (const rules::RuleGroup& group : rules::rule_groups()) names.push_back(group.name);
  return names;
}

std::string wrong_rule(std::string_view name) {
  std::vector<std::string_view> names = names_of_groups();
  for (const rules::Rule* rule : rules::all_rules()) names.push_back(rule->name);
  if (std::ranges::find(names, name) != names.end() || rules::find_rule(name) != nullptr) return {};
  if (rules::find_form_error(name) != nullptr)
    return fmt::format("{} is an error of form: swarmplan cannot read such a file, so it is always reported", name);
  const std::string_view near = text::nearest(name, names);
  return fmt::format("there is no rule or group {}{}", name,
                     near.empty() ? "" : fmt::format("; did you mean {}?", near));
}

bool asks_for_practice(std::span<const RuleChoice> choices) {
  const auto group = std::ranges::find(rules::rule_groups(), kAdvice, &rules::RuleGroup::name);
  return std::ranges::any_of(group->rules, [&](const rules::Rule* rule) {
    return std::ranges::any_of(choices, [&](const RuleChoice& choice) { return is_on(choice, *rule).value_or(false); });
  });
}

int take_minor_hints(std::span<const RuleChoice> choices, std::vector<text::Finding>& findings) {
  const auto is_listed = [&](const text::Finding& finding) {
    if (!rules::is_minor_hint(finding)) return true;
    const rules::Rule* rule = rules::find_rule(finding.rule);
    return std::ranges::any_of(choices, [&](const RuleChoice& choice) {
      const auto sets_severity = [&](const auto& setting) { return setting.first == rule->name; };
      return is_on(choice, *rule).value_or(false) || std::ranges::any_of(choice.severity, sets_severity);
    });
  };
  const auto minor = std::stable_partition(findings.begin(), findings.end(), is_listed);
  const int count = static_cast<int>(rules::join_findings({minor, findings.end()}).size());
  findings.erase(minor, findings.end());
  return count;
}

void apply_settings(std::span<const RuleChoice> choices, std::vector<text::Finding>& findings,
                    const std::function<std::string(const std::string& file)>& path_of) {
  if (choices.empty()) return;
  std::map<std::string, std::vector<const RuleChoice*>> of_file;
  std::vector<text::Finding> kept;
  for (text::Finding& finding : findings) {
    if (const rules::Rule* rule = rules::find_rule(finding.rule)) {
      const auto [known, first] = of_file.try_emplace(finding.file);
      if (first) known->second = choices_for(choices, path_of(finding.file));
      if (!is_on(known->second, *rule)) continue;
      if (const std::optional<text::Severity> severity = severity_in(known->second, *rule)) {
        finding.severity = *severity;
        finding.guessed = false;  // It counts for the exit code, because the user says so.
      }
    }
    kept.push_back(std::move(finding));
  }
  findings = std::move(kept);
}

}  // namespace planner::lint
