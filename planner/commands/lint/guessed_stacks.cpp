#include "planner/commands/lint/guessed_stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::lint {

bool add_guessed_findings(const StackJudge& judge, const std::vector<StackFiles>& stacks, Linted& linted) {
  pipeline::Assessed assessed = judge.assess(stacks, true);
  if (std::ranges::count(assessed.errors, "too-large", &text::Finding::rule) > 0)
    linted.looked_at.emplace_back(
        "The stack files are too large to be checked together, so each was checked by itself.");
  if (!assessed.report) return false;
  std::set<std::tuple<std::string, std::string, int>> known;
  for (const text::Finding& finding : linted.findings) known.emplace(finding.rule, finding.file, finding.where.line);
  // The ports of the stack files have been compared in another order, apart from those of equal images.
  const bool has_all_clashes = std::ranges::count(linted.findings, true, &text::Finding::among_stacks) >=
                               std::ranges::count(assessed.report->findings, true, &text::Finding::among_stacks);
  const std::size_t before = linted.findings.size();
  for (text::Finding& finding : assessed.report->findings) {
    const bool is_new = !known.contains({finding.rule, finding.file, finding.where.line});
    const bool is_compared = finding.among_stacks && has_all_clashes;
    if (!is_new || is_compared || rules::find_rule(finding.rule) == nullptr) continue;
    finding.severity = text::Severity::info;
    finding.guessed = true;
    linted.findings.push_back(std::move(finding));
  }
  return linted.findings.size() > before;
}

void add_findings_of_folders(const StackJudge& judge, const LintInput& input, const text::Sources& sources,
                             const std::vector<std::string>& of_specs, Linted& linted) {
  std::set<std::string> deployed(of_specs.begin(), of_specs.end());
  const std::set<std::string> found(input.found.begin(), input.found.end());
  // Compose completes these files, so none of them is a stack as it is written.
  for (const ProjectCommand& command : input.commands)
    if (command.kind != ProjectCommand::Kind::deploy)
      deployed.insert(command.files.begin() + (command.kind == ProjectCommand::Kind::compose_up ? 1 : 0),
                      command.files.end());
  const auto is_left_out = [&](const StackFiles& stack) {
    const auto is_taken = [&](const std::string& file) { return deployed.contains(file) || !sources.contains(file); };
    const std::string& first = stack.files.front();
    return !found.contains(first) || judge.is_beside_list(first) || std::ranges::any_of(stack.files, is_taken);
  };
  const std::size_t certain = linted.findings.size();
  std::set<std::string> newly_stacks, with_hints;
  for (std::vector<StackFiles>& stacks : input.stacks_of_folders()) {
    std::erase_if(stacks, is_left_out);
    for (const std::vector<StackFiles>& swarm : judge.by_swarm(stacks)) add_guessed_findings(judge, swarm, linted);
    for (const StackFiles& stack : stacks)
      for (const std::string& file : stack.files)
        if (linted.as_compose.erase(file) > 0) newly_stacks.insert(file);
  }
  for (FoundFile& file : linted.found)
    if (newly_stacks.contains(file.file)) file.words = "probably a stack file, like others in this folder";
  for (const text::Finding& finding : std::span(linted.findings).subspan(certain)) with_hints.insert(finding.file);
  if (with_hints.empty()) return;
  linted.looked_at.push_back(
      fmt::format("Some findings in {} are only info, because it is a guess which files are the stacks of one Swarm. "
                  "To settle that, list them in a spec with swarmplan init.",
                  text::visible_text(text::enumerate({with_hints.begin(), with_hints.end()}))));
}

}  // namespace planner::lint
