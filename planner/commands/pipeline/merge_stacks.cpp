// The stack files of one deployment, as `docker stack deploy -c A -c B` merges them.
#include "planner/commands/pipeline/merge_stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/merge_as_deploy.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/named_files.hpp"

namespace planner::pipeline {
namespace {

/// No file has this name. It means all of them, in the folder of the first, where docker begins their paths.
std::string merged_name(const std::vector<std::string>& names) {
  return names.front().substr(0, names.front().rfind('/') + 1) + "(merged)";
}

/// Gives every position the index of the file.
void mark_origin(stackfile::StackFile& file, int index) {
  yaml::mark_file(file.root, index);
  for (text::Finding& finding : file.refused) finding.where.file = index;
  for (text::Allowance& allowance : file.allowances) allowance.where.file = index;
  for (stackfile::StackTrouble& trouble : file.troubles) trouble.where.file = index;
}

/// A file without a version has the newest.
void check_version(stackfile::StackFile& file, const stackfile::StackFile& first) {
  if (file.version == first.version) return;
  const auto words = [](const stackfile::StackFile& each) {
    return each.version_where ? fmt::format("the version 3.{}", each.version) : std::string("no version");
  };
  file.refused.push_back({.message = fmt::format("this file has {}, and {} has {}: docker stack deploy refuses to "
                                                 "merge them",
                                                 words(file), first.file, words(first)),
                          .where = file.version_where.value_or(text::SourceRange{.line = 1}),
                          .help = "write the same version in all files of the stack"});
}

/// With `has_values`, only the single files show what is wrong with their dollar signs.
stackfile::StackFile merge_files(std::vector<stackfile::StackFile> files, const std::string& name, bool has_values,
                                 MergedBy by) {
  yaml::YamlValue root = std::move(files.front().root);
  std::vector<stackfile::StackTrouble> lost;
  for (stackfile::StackFile& file : std::span(files).subspan(1))
    if (by == MergedBy::compose)
      compose::merge_compose(root, std::move(file.root));
    else
      std::ranges::move(compose::merge_as_deploy(root, std::move(file.root)), std::back_inserter(lost));
  stackfile::StackFile whole = stackfile::read_stack(std::move(root), name);
  if (has_values) std::erase_if(whole.troubles, stackfile::is_about_dollar);
  std::ranges::move(lost, std::back_inserter(whole.troubles));
  whole.refused.clear();
  for (stackfile::StackFile& file : files) {
    std::ranges::move(file.refused, std::back_inserter(whole.refused));
    std::ranges::move(file.allowances, std::back_inserter(whole.allowances));
    for (stackfile::StackTrouble& trouble : file.troubles)
      if (is_about_text(trouble) || (has_values && is_about_dollar(trouble)))
        whole.troubles.push_back(std::move(trouble));
  }
  return whole;
}

}  // namespace

stackfile::StackReading merge_stacks(const text::Sources& sources, const std::vector<std::string>& names,
                                     const std::optional<model::Variables>& variables, MergedBy by,
                                     bool others_stay_open) {
  std::vector<text::Finding> findings;
  std::vector<stackfile::StackFile> files;
  for (const std::string& name : names) {
    stackfile::StackReading reading = stackfile::read_stack_file(sources.find(name)->second, name);
    if (reading.stack && variables) reading = with_values(std::move(*reading.stack), *variables, others_stay_open);
    std::ranges::move(reading.findings, std::back_inserter(findings));
    if (!reading.stack) continue;
    files.push_back(std::move(*reading.stack));
    if (by == MergedBy::deploy) check_version(files.back(), files.front());
    mark_origin(files.back(), static_cast<int>(files.size()));
  }
  if (!findings.empty() || files.empty()) return {std::nullopt, std::move(findings)};
  return {merge_files(std::move(files), merged_name(names), variables.has_value(), by), {}};
}

stackfile::StackReading merge_stack_of(const model::Cluster& cluster, const model::StackSource& stack,
                                       const model::InputFiles& inputs) {
  const std::vector<std::string> names = model::files_of(cluster, stack);
  const model::StackInput& input = *stack.input;
  text::Sources sources;
  for (std::size_t i = 0; i < names.size(); ++i) sources.emplace(names[i], input.texts[i]);
  stackfile::StackReading reading =
      merge_stacks(sources, names, input.has_values ? std::optional(input.scope->known) : std::nullopt,
                   MergedBy::deploy, input.others_stay_open);
  if (!reading.stack) return reading;
  stackfile::look_up_sizes(*reading.stack, inputs.size);
  reading.findings = stackfile::look_up_env_files(*reading.stack, inputs);
  if (inputs.variables || !stack.env_files.empty()) reading.stack->dot_env = {};  // An env file is named.
  return reading;
}

void name_origins(std::vector<text::Finding>& findings, const std::vector<std::string>& names) {
  if (names.empty()) return;
  const std::string merged = merged_name(names);
  for (text::Finding& finding : findings)
    if (finding.file == merged) finding.file = names[static_cast<std::size_t>(std::max(finding.where.file, 1) - 1)];
}

}  // namespace planner::pipeline
