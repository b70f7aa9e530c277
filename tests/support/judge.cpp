#include "tests/support/judge.hpp"

#include <algorithm>

#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/compose/read_compose.hpp"
#include "planner/input/stackfile/placeholder_services.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::test {

rules::Facts facts_of(model::Cluster cluster) {
  rules::Facts facts;
  facts.file = "cluster.toml";
  facts.cluster = std::move(cluster);
  if (facts.cluster.services.empty()) facts.cluster.services = stackfile::placeholder_services(facts.cluster.topology);
  pipeline::judge_quorum(facts);
  pipeline::judge_network(facts);
  facts.stack = stackfile::make_stack(facts.cluster);
  pipeline::judge_fitting(facts);
  return facts;
}

std::vector<text::Finding> judge(const model::Cluster& cluster) {
  const rules::Facts facts = facts_of(cluster);
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts});
  rules::silence(findings, facts.file, cluster.allowances);
  rules::sort_findings(findings);
  return findings;
}

layout::Reading read_with_services(std::string_view text, std::string_view file) {
  layout::Reading reading = layout::read_cluster(text, file);
  if (reading.cluster && !reading.cluster->services.empty())
    reading.findings = compose::read_compose(*reading.cluster, file, {});
  if (!reading.findings.empty()) reading.cluster.reset();
  return reading;
}

std::vector<text::Finding> judge_spec(std::string_view text) { return judge_file({"cluster.toml", text}); }

model::InputFiles input_files_of(std::span<const text::SourceFile> files) {
  model::InputFiles inputs;
  inputs.read = [files](const std::string& path) -> model::FileReading {
    const auto found = std::ranges::find(files, path, &text::SourceFile::name);
    if (found == files.end()) return {std::nullopt, "there is no such file"};
    return {std::string(found->text), {}};
  };
  inputs.size = [files](const std::string& path) -> model::FileFound {
    if (path.starts_with("../")) return {.barred = "it is outside of the repository"};
    const auto found = std::ranges::find(files, path, &text::SourceFile::name);
    return {.bytes = found == files.end() ? std::nullopt : std::optional<std::uintmax_t>(found->text.size())};
  };
  return inputs;
}

std::vector<text::Finding> judge_file(const text::SourceFile& file, std::span<const text::SourceFile> files) {
  const std::string name(file.name);
  model::InputFiles inputs = input_files_of(files);
  inputs.today = "2026-12-31";
  return lint::lint({{name, std::string(file.text)}}, {.order = {name}}, inputs).findings;
}

std::vector<std::string> rules_of(const std::vector<text::Finding>& findings) {
  std::vector<std::string> rules;
  for (const text::Finding& finding : findings) rules.push_back(finding.rule);
  return rules;
}

std::vector<text::Finding> only(const std::vector<text::Finding>& findings, std::string_view rule) {
  std::vector<text::Finding> result;
  std::ranges::copy_if(findings, std::back_inserter(result), [&](const text::Finding& f) { return f.rule == rule; });
  return result;
}

}  // namespace planner::test
