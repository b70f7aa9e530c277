#include "planner/rules/explain/explain_rule.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/nearest.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/rules/explain/form_errors.hpp"

namespace planner::rules {
namespace {

/// Breaks lines at blanks and keeps existing line breaks. A word wider than a line gets a line of its own.
std::string wrapped(std::string_view text, std::string_view indent, std::size_t width) {
  std::string result;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    while (indent.size() + line.size() > width) {
      std::size_t cut = line.rfind(' ', width - indent.size());
      if (cut == std::string_view::npos) cut = std::min(line.find(' '), line.size());
      result += fmt::format("{}{}\n", indent, line.substr(0, cut));
      line.remove_prefix(std::min(cut + 1, line.size()));
    }
    if (!line.empty()) result += fmt::format("{}{}\n", indent, line);
  }
  return result;
}

std::string indented(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    result += end == 0 ? "\n" : fmt::format("    {}\n", text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return result;
}

std::string examples(std::string_view title, std::span<const text::SourceFile> files) {
  std::string result;
  for (const text::SourceFile& file : files)
    result += fmt::format("\n{} ({}):\n\n{}", title, file.name, indented(file.text));
  return result;
}

/// What a finding means for the verdict of `report`, as a paragraph that follows others. Empty if nothing.
std::string harm_words(const Rule& rule) {
  if (rule.harm == model::Harm::none) return "";
  const std::string_view from = rule.harm == model::Harm::start   ? "starting"
                                : rule.harm == model::Harm::reach ? "being reached"
                                                                  : "coming back whole";
  return fmt::format("\nThis can keep a service from {}, so the verdict of `report` counts it.", from);
}

/// Returns the paragraphs of the page, and those that follow from the properties of the rule.
std::string why_of(const Rule& rule) {
  const char* stop = rule.stops_stack
                         ? "\nAs an error, this stops the stack: `plan` and `stack` write nothing and exit with 1, and "
                           "`deploy` refuses a change that would do the harm. Only an allow comment overrides that."
                         : "";
  return std::string(rule.page.why) + harm_words(rule) + stop;
}

std::string explain_form_error(const FormError& error, std::size_t width) {
  std::string text = wrapped(error.summary, "  ", width);
  for (std::string_view rest = error.details; !rest.empty();) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    text += "\n" + wrapped(rest.substr(0, end), "  ", width);
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return fmt::format("{} (error of form)\n\n{}\nFix:\n{}\n{}", error.name, text, wrapped(error.fix, "  ", width),
                     wrapped("swarmplan does not judge a file with an error of form: the exit code is 2, nothing is "
                             "written, and no allow comment silences the error.",
                             "", width));
}

std::string_view fence_of(std::string_view file) {
  if (file.ends_with(".toml")) return "toml";
  if (file.ends_with(".txt")) return "text";
  return file.ends_with(".json") ? "json" : "yaml";
}

std::string page_examples(std::string_view title, std::span<const text::SourceFile> files) {
  std::string result;
  for (const text::SourceFile& file : files)
    result += fmt::format("\n{} (`{}`):\n\n```{}\n{}```\n", title, file.name, fence_of(file.name), file.text);
  return result;
}

/// Makes each line of the text a paragraph.
std::string paragraphs(std::string_view text) {
  std::string result;
  for (const char c : text) result += c == '\n' ? std::string("\n\n") : std::string(1, c);
  return result;
}

/// A table with a line for each rule of the group.
std::string contents_of(const RuleGroup& group) {
  std::string table = fmt::format("\n**{}**\n\n| rule | at most | what it finds |\n|---|---|---|\n", group.title);
  for (const Rule* rule : group.rules)
    table += fmt::format("| [{0}](#{0}) | {1}{2} | {3} |\n", rule->name, text::name_of(rule->severity),
                         rule->stops_stack ? ", stops the stack" : "", rule->page.summary);
  return table;
}

constexpr std::string_view kPageHead = R"(# Rules

`swarmplan lint` checks a spec, stack files and snapshots against these rules. `swarmplan explain RULE` prints the same
text, `swarmplan explain --format markdown` prints this page. An **error** is a plan that will not work, that misses a
goal of the spec, or that fails with one zone, rack or node although it has several; a **warning** is a risk; **info**
is a suggestion. `--fail-on` sets the lowest severity at which the exit code is 1. Some errors **stop the stack**:
`plan` and `stack` then write nothing and exit with 1, and `deploy` refuses a change that would do the harm.

A comment `# swarmplan: allow RULE because REASON` on the line of a finding, or on the line above, silences it.
[lint.md](lint.md) explains this, the settings, and `lint --fix`, which fixes some findings itself. The rules never judge
services that swarmplan adds because the spec has none.

## Contents
)";

constexpr std::string_view kPageForms = R"(
## Errors of form

An error of form stops a file before any rule can judge it. The exit code is 2, swarmplan writes nothing, and no comment
silences the error.

| name | what it is | fix |
|---|---|---|
)";

}  // namespace

std::string explain_rule(const Rule& rule, int columns) {
  const auto width = static_cast<std::size_t>(columns);
  return fmt::format(
      "{} (at most {})\n\n{}\nGroup:\n{}\nWhy:\n{}{}{}\nFix:\n{}\nlint --fix:\n{}", rule.name,
      text::name_of(rule.severity), wrapped(rule.page.summary, "  ", width), wrapped(group_of(rule).title, "  ", width),
      wrapped(why_of(rule), "  ", width), examples("Bad", rule.page.bad),
      examples("Good", rule.page.good), wrapped(rule.page.fix, "  ", width), wrapped(rule.page.automatic, "  ", width));
}

std::optional<std::string> explain(std::string_view name, int columns) {
  if (const Rule* rule = find_rule(name)) return explain_rule(*rule, columns);
  if (const FormError* error = find_form_error(name))
    return explain_form_error(*error, static_cast<std::size_t>(columns));
  return std::nullopt;
}

std::string_view nearest_rule(std::string_view name) {
  std::vector<std::string_view> names;
  for (const Rule* rule : all_rules()) names.push_back(rule->name);
  for (const FormError& error : form_errors()) names.push_back(error.name);
  return text::nearest(name, names);
}

std::string list_rules(std::optional<int> columns) {
  constexpr int kNameAndSeverity = 38;
  const auto line = [&](std::string_view name, std::string_view severity, std::string_view summary) {
    const std::string indent = "\n" + std::string(kNameAndSeverity, ' ');
    return fmt::format("{:<28} {:<8} {}\n", name, severity,
                       columns ? fmt::format("{}", fmt::join(text::wrap(summary, *columns - kNameAndSeverity), indent))
                               : std::string(summary));
  };
  std::string list;
  for (const RuleGroup& group : rule_groups()) {
    list += fmt::format("{}{}:\n\n", list.empty() ? "" : "\n", group.title);
    for (const Rule* rule : group.rules) list += line(rule->name, text::name_of(rule->severity), rule->page.summary);
  }
  list += "\nErrors of form (exit code 2):\n\n";
  for (const FormError& error : form_errors()) list += line(error.name, "error", error.summary);
  return list;
}

std::string rule_section(const Rule& rule) {
  return fmt::format("### {}\n\nAt most {}: {}.\n\n{}\n{}{}\nFix: {}\n\n`lint --fix`: {}\n", rule.name,
                     text::name_of(rule.severity), rule.page.summary,
                     paragraphs(why_of(rule)), page_examples("Bad", rule.page.bad),
                     page_examples("Good", rule.page.good), rule.page.fix, rule.page.automatic);
}

std::string rules_page() {
  std::string page(kPageHead);
  for (const RuleGroup& group : rule_groups()) page += contents_of(group);
  page += "\n[Errors of form](#errors-of-form): what stops a file before any rule can judge it.\n";
  for (const RuleGroup& group : rule_groups()) {
    page += fmt::format("\n## {}\n", group.title);
    for (const Rule* rule : group.rules) page += "\n" + rule_section(*rule);
  }
  page += kPageForms;
  for (const FormError& error : form_errors())
    page += fmt::format("| `{}` | {} | {} |\n", error.name, error.summary, error.fix);
  for (const FormError& error : form_errors())
    if (!error.details.empty()) page += fmt::format("\n### {}\n\n{}\n", error.name, paragraphs(error.details));
  return page;
}

}  // namespace planner::rules
