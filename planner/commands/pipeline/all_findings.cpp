#include "planner/commands/pipeline/all_findings.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>

#include "planner/commands/pipeline/check_stacks.hpp"
#include "planner/commands/pipeline/memory_needed.hpp"
#include "planner/input/intake/pasted_causes.hpp"
#include "planner/rules/wording/keep_in_place.hpp"

namespace planner::pipeline {
namespace {

/// Returns the findings of a layout without the stack files, and sets `checked`.
std::vector<text::Finding> check_layout(std::string_view text, std::string_view file, model::InputFiles inputs,
                                        std::optional<CheckedLayout>& checked) {
  inputs.stacks.clear();
  inputs.only_stack.clear();
  const Ask alone{.depth = Depth::fixes, .with_stack_files = true};
  Assessed layout = assess_with_findings(open_layout(text, file, inputs), file, inputs, alone);
  if (!layout.report) return std::move(layout.errors);
  checked = checked_layout(layout);
  return std::move(layout.report->findings);
}

}  // namespace

CheckedLayout checked_layout(const Assessed& layout) {
  CheckedLayout checked{layout_for_files(layout.report->facts)};
  for (const text::Finding& finding : layout.report->findings) checked.rules.insert(finding.rule);
  return checked;
}

Assessed assess_with_findings(Opened opened, std::string_view file, const model::InputFiles& inputs, Ask ask,
                              const CheckedLayout* layout) {
  if (layout != nullptr) ask.layout = &layout->for_files;
  Assessed assessed = assess(std::move(opened), file, inputs, ask);
  if (!assessed.report) return assessed;
  std::vector<text::Finding>& findings = assessed.report->findings;
  const auto is_known = [&](const text::Finding& each) {
    return (each.file == file || each.where.file < 0) && layout->rules.contains(each.rule);
  };
  if (layout != nullptr) std::erase_if(findings, is_known);
  std::ranges::copy(assessed.compose, std::back_inserter(findings));
  return assessed;
}

Assessed assess_input(Opened opened, std::string_view text, std::string_view file, const model::InputFiles& inputs,
                      const Ask& ask) {
  if (!opened.cluster || inputs.stacks.empty()) return assess_with_findings(std::move(opened), file, inputs, ask);
  std::optional<CheckedLayout> layout;
  std::vector<text::Finding> findings;
  if (opened.cluster->has_layout()) findings = check_layout(text, file, inputs, layout);
  rules::keep_in_place(opened.swarm_now, findings);  // The stack files may show data that a dump does not.
  Assessed assessed = assess_with_findings(std::move(opened), file, inputs, ask, layout ? &*layout : nullptr);
  std::ranges::move(assessed.report->findings, std::back_inserter(findings));

  std::vector<std::string> files{std::string(file)};
  text::Sources sources;
  for (const model::GivenStack& stack : inputs.stacks) {
    if (stack.as_saved) findings.push_back(*stack.as_saved);
    files.push_back(stack.name);
    sources.emplace(stack.name, stack.text);
  }
  intake::name_pasted_causes(findings, sources);
  sort_by_files(findings, files);
  if (layout && !layout->for_files.compose.empty()) rules::drop_copies(findings);
  cut_many_findings(findings);
  assessed.report->findings = std::move(findings);
  return assessed;
}

void sort_by_files(std::vector<text::Finding>& findings, const std::vector<std::string>& files) {
  std::map<std::string_view, std::size_t> ranks;
  for (const std::string& name : files) ranks.emplace(name, ranks.size());
  std::ranges::stable_sort(findings, {}, [&](const text::Finding& finding) {
    const auto rank = ranks.find(finding.file);
    return std::tuple(rank == ranks.end() ? ranks.size() : rank->second, std::string_view(finding.file),
                      finding.where.line, finding.where.column);
  });
}

}  // namespace planner::pipeline
