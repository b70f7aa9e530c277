#include "planner/commands/pipeline/single_stacks.hpp"

#include <algorithm>
#include <set>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/text/path.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/stackfile/named_files.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {
namespace {

SingleStack planned_stack(const model::Cluster& cluster, const model::StackSource& source,
                          const model::InputFiles& inputs) {
  rules::Facts facts;
  facts.file = cluster.compose_source.files.front();
  facts.cluster = model::with_one_stack(cluster, source);
  facts.stack = stackfile::make_stack(facts.cluster);
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts}, is_about_conversion);
  return {&source, take_planned_file(facts, inputs.size), std::move(findings)};
}

SingleStack refused_stack(const model::Cluster& cluster, const model::StackSource& source,
                          const model::InputFiles& inputs) {
  SingleStack planned = planned_stack(cluster, source, inputs);
  planned.file.planned = false;  // No spec can take a fix.
  stackfile::StackReading own = merge_stack_of(cluster, source, inputs);
  return {.source = &source,
          .file = std::move(own.stack).value_or(stackfile::StackFile()),
          .findings = std::move(own.findings),
          .converted = ConvertedFile{std::move(planned.file), std::move(planned.findings)}};
}
}  // namespace

std::vector<SingleStack> single_stacks(const model::Cluster& cluster, const model::InputFiles& inputs) {
  std::vector<SingleStack> stacks;
  for (const model::StackSource& source : cluster.stacks) {
    if (source.needs_conversion) {
      stacks.push_back(refused_stack(cluster, source, inputs));
      continue;
    }
    if (source.content) stacks.push_back(planned_stack(cluster, source, inputs));
    if (!source.as_written || (source.error && source.error->rule != "invalid-compose")) continue;
    if (stackfile::StackReading reading = merge_stack_of(cluster, source, inputs); reading.stack)
      stacks.push_back({&source, std::move(*reading.stack), std::move(reading.findings)});
  }
  return stacks;
}

stackfile::StackFile take_planned_file(rules::Facts& facts, const model::FileSize& size_of) {
  const std::string name = text::folder_of(facts.file) + "stack.yml";  // Its paths begin next to the spec.
  stackfile::StackFile stack = stackfile::read_stack(std::move(facts.stack.tree), name);
  stack.planned = !facts.cluster.live;
  if (stack.planned)
    stack.services_table = facts.cluster.stacks.empty() ? "services" : facts.cluster.stacks.front().services_table();
  stackfile::look_up_sizes(stack, size_of);
  return stack;
}

void leave_to_single_stacks(const model::Cluster& cluster, std::vector<text::Finding>& findings) {
  std::set<text::SourceRange> keys;
  for (const model::ComposeFile& file : cluster.compose)
    if (cluster.stacks[file.stack].as_written) keys.insert(file.where);
  std::erase_if(findings, [&](const text::Finding& finding) {
    const rules::Rule& rule = *rules::find_rule(finding.rule);
    const int file = finding.where.file;
    const bool as_written =
        file > 0 ? cluster.stacks[cluster.compose[at(file - 1)].stack].as_written : keys.contains(finding.where);
    return is_about_conversion(rule) || (as_written && !rules::needs_all_stacks(rule));
  });
}

bool is_about_conversion(const rules::Rule& rule) {
  return std::holds_alternative<rules::CheckOf<rules::Facts>>(rule.check) && !rule.stops_stack &&
         rules::group_of(rule).name == "stackfile";
}

void use_names_in_swarm(const SingleStack& stack, std::span<text::Finding> findings) {
  const auto rename = [&](std::string& name) {
    if (!name.empty()) name = stackfile::deployed_name(stack.source->prefix, name);
  };
  for (text::Finding& finding : findings) {
    finding.key = finding.place;
    rename(finding.place);
    std::ranges::for_each(finding.bearing.services, rename);
  }
}

}  // namespace planner::pipeline
