#include "planner/commands/pipeline/stopping_findings.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/commands/pipeline/check_stacks.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {
namespace {

/// A service that is split into zones is deployed under the keys of its parts.
std::vector<std::string> deployed_keys(const stackfile::Stack& stack, const text::HarmfulSetting& setting) {
  std::vector<std::string> keys;
  for (const model::Service& service : stack.services)
    if ((service.stack.empty() || service.stack == setting.stack) && service.declared_key() == setting.service)
      keys.push_back(service.key());
  if (keys.empty()) keys.push_back(setting.service);
  return keys;
}

bool stops_stack(const rules::Rule& rule) { return rule.stops_stack; }

/// Returns the errors that no comment allows. `layout` needs only the nodes and the shared folders.
rules::Checked check_filled_stack(const rules::Facts& facts, const FilledStack& stack, model::Cluster layout,
                                  std::vector<capacity::StackRoom> rooms) {
  const stackfile::StackFile& file = *stack.read;
  if (const model::StackSource* source = model::find_stack(facts.cluster, stack.name))
    layout.quorums = quorums_seen_by(*source, facts.cluster);
  else
    layout.quorums = facts.cluster.quorums;
  const capacity::StackOnLayout on_nodes{std::move(rooms), {}, {}};
  const rules::FileAndLayout input{file, &on_nodes, layout, {&file, 1}};
  rules::Checked checked{rules::run_rules({.files = {&input, 1}}, stops_stack), {}};
  if (stack.as_written) {
    checked.allowed = rules::silence(checked.findings, file.file, file.allowances, facts.today);
    name_origins(checked.findings, stack.files);
  } else {
    for (text::Finding& finding : checked.findings)
      if (finding.where.file > 0) finding.file = facts.cluster.compose_source.files[at(finding.where.file)];
    apply_comments(facts, checked.findings, checked.allowed);
    layout::name_bases(facts.cluster.bases, checked.findings);
  }
  checked.findings = stops_among(checked.findings);
  return checked;
}

}  // namespace

std::vector<text::Finding> stops_among(const std::vector<text::Finding>& findings) {
  std::vector<text::Finding> stops;
  std::ranges::copy_if(findings, std::back_inserter(stops), rules::stops_its_stack);
  return stops;
}

std::vector<StoppingFinding> stopping_findings(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  std::vector<text::Finding> findings = stops_among(rules::run_rules({.facts = &facts}, stops_stack));
  std::vector<rules::Allowed> allowed;
  apply_comments(facts, findings, allowed);
  layout::name_bases(facts.cluster.bases, findings);

  std::vector<StoppingFinding> stopping;
  for (const text::Finding& finding : findings) {
    std::map<std::string, std::vector<StoppedSetting>> of_stack;
    for (const text::HarmfulSetting& each : finding.settings)
      for (std::string& key : deployed_keys(facts.stack, each))
        of_stack[each.stack].push_back({std::move(key), each.path, each.when});
    for (auto& [stack, settings] : of_stack) stopping.push_back({finding, stack, std::move(settings)});
  }
  return stopping;
}

std::vector<text::Finding> stops_on_spec(const rules::Facts& facts, const FilledStack& stack) {
  if (!stack.read) return {};
  model::Cluster layout = model::infrastructure_of(facts.cluster);
  layout.shared = facts.cluster.shared;
  return check_filled_stack(facts, stack, std::move(layout),
                            capacity::rooms_of(facts.cluster.topology, stack.read->services))
      .findings;
}

StopsForDeploy stops_for_deploy(const rules::Facts& facts, const FilledStack& stack,
                                std::span<const std::string> shared) {
  if (!stack.read) return {};
  model::Cluster layout;
  layout.shared.assign(shared.begin(), shared.end());
  rules::Checked checked = check_filled_stack(
      facts, stack, std::move(layout), std::vector(stack.read->services.size(), capacity::StackRoom{.may_grow = true}));
  StopsForDeploy result;
  result.allows_plain_overlays = rules::is_allowed_anywhere(facts, "overlay-unencrypted", stack.read->allowances);
  for (const text::Finding& finding : checked.findings) {
    result.stops.push_back({finding, stack.name, {}});
    for (const text::HarmfulSetting& each : finding.settings)
      result.stops.back().settings.push_back({each.service, each.path, each.when});
  }
  for (const rules::Allowed& each : checked.allowed)
    if (each.finding.rule == "volume-left-behind") result.unpinned.insert(each.finding.place);
  return result;
}

}  // namespace planner::pipeline
