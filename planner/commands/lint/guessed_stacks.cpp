#include "planner/commands/lint/guessed_stacks.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace planner::lint {

bool add_guessed_findings(const StackJudge& judge, const std::vector<StackFiles>& stacks, Linted& linted) {
  pipeline::Assessed assessed = judge.assess(stacks, true);
  if (std::ranges::count(assessed.errors, "too-large", &text::Finding::rule) > 0)
    linted.looked_at.emplace_back(
        "The stack files are too large to be checked together, so each was checked by itself.");
  if (!assessed.report) return false;
  std::set<std::tuple<std::string, std::string, int>> known;
  for (const text::Finding& finding : linted.findings) known.emplace(finding.rule, finding.file, finding.where.line);
  const std::size_t before = linted.findings.size();
  for (text::Finding& finding : assessed.report->findings) {
    const bool is_new = !known.contains({finding.rule, finding.file, finding.where.line});
    // The ports of all stack files have been compared, in another order.
    const bool is_compared = finding.among_stacks && linted.as_compose.empty();
    if (!is_new || is_compared || rules::find_rule(finding.rule) == nullptr) continue;
    finding.severity = text::Severity::info;
    finding.guessed = true;
    linted.findings.push_back(std::move(finding));
  }
  return linted.findings.size() > before;
}

void add_findings_of_folders(const StackJudge& judge, const LintInput& input, const text::Sources& sources,
                             const std::vector<std::string>& of_specs, Linted& linted) {
  const std::set<std::string> deployed(of_specs.begin(), of_specs.end()), found(input.found.begin(), input.found.end());
  const auto is_left_out = [&](const StackFiles& stack) {
    const auto is_taken = [&](const std::string& file) { return deployed.contains(file) || !sources.contains(file); };
    const std::string& first = stack.files.front();
    return !found.contains(first) || judge.is_beside_list(first) || std::ranges::any_of(stack.files, is_taken);
  };
  bool has_hints = false;
  for (std::vector<StackFiles>& stacks : input.stacks_of_folders()) {
    std::erase_if(stacks, is_left_out);
    for (const std::vector<StackFiles>& swarm : judge.by_swarm(stacks))
      has_hints = add_guessed_findings(judge, swarm, linted) || has_hints;
    for (const StackFiles& stack : stacks)
      for (const std::string& file : stack.files) linted.as_compose.erase(file);
  }
  if (has_hints)
    linted.looked_at.emplace_back(
        "Some findings are only hints, because it is a guess which files are the stacks of one Swarm. To settle that, "
        "list them in a spec with swarmplan init.");
}

}  // namespace planner::lint
