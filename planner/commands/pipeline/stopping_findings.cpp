#include "planner/commands/pipeline/stopping_findings.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/commands/pipeline/check_stacks.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/commands/pipeline/side_by_side.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/services/local_data.hpp"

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

/// A warning has settings if it depends on nodes that only the running Swarm shows.
void keep_harmful(std::vector<text::Finding>& findings) {
  std::erase_if(findings, [](const text::Finding& each) { return each.settings.empty(); });
}

rules::NeedsOfStack needs_of(const rules::Facts& facts, const application::DataNeeds& needs, const FilledStack& stack) {
  const model::StackSource* source = model::find_stack(facts.cluster, stack.name);
  return {&needs, source == nullptr ? std::string_view() : source->prefix};
}

/// Returns the findings with settings that no comment allows. `layout` needs only the nodes and the shared folders.
/// `files` has what the stack sees of the others.
rules::Checked check_filled_stack(const rules::Facts& facts, const application::DataNeeds& needs,
                                  const FilledStack& stack, model::Cluster layout,
                                  std::vector<capacity::StackRoom> rooms,
                                  std::vector<stackfile::StackFile> files = {}) {
  const stackfile::StackFile& file = files.emplace_back(*stack.read);
  if (const model::StackSource* source = model::find_stack(facts.cluster, stack.name))
    layout.quorums = quorums_seen_by(*source, facts.cluster);
  else
    layout.quorums = facts.cluster.quorums;
  const capacity::StackOnLayout on_nodes{std::move(rooms), {}, {}};
  const rules::FileAndLayout input{.stack = file,
                                   .judged = &on_nodes,
                                   .layout = layout,
                                   .files = files,
                                   .one_swarm = true,
                                   .stack_name = stack.name,
                                   .needs = needs_of(facts, needs, stack)};
  rules::Checked checked{rules::run_rules({.files = {&input, 1}}, stops_stack), {}};
  if (stack.as_written) {
    checked.allowed = rules::silence(checked.findings, file.file, file.allowances, facts.cluster.today);
    name_origins(checked.findings, stack.files);
  } else {
    for (text::Finding& finding : checked.findings)
      if (finding.where.file > 0) finding.file = facts.cluster.compose_source.files[at(finding.where.file)];
    apply_comments(facts, checked.findings, checked.allowed);
    layout::name_bases(facts.cluster.bases, checked.findings);
  }
  keep_harmful(checked.findings);
  return checked;
}

}  // namespace

std::vector<text::Finding> stops_among(const std::vector<text::Finding>& findings) {
  std::vector<text::Finding> stops;
  std::ranges::copy_if(findings, std::back_inserter(stops), rules::stops_its_stack);
  return stops;
}

std::vector<text::Finding> stops_of_plan(const std::vector<text::Finding>& findings) {
  std::vector<text::Finding> stops = stops_among(findings);
  std::ranges::copy_if(findings, std::back_inserter(stops),
                       [](const text::Finding& each) { return rules::id_of(each) == rules::RuleId::no_managers; });
  return stops;
}

std::vector<StoppingFinding> stopping_findings(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts}, stops_stack);
  keep_harmful(findings);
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

std::vector<text::Finding> stops_on_spec(const rules::Facts& facts, const FilledStack& stack,
                                         std::span<const FilledStack> all) {
  if (!stack.read) return {};
  model::Cluster layout = model::infrastructure_of(facts.cluster);
  layout.shared = facts.cluster.shared;
  std::vector<stackfile::StackFile> others;
  for (const FilledStack& other : all)
    if (other.name != stack.name && other.read) others.push_back(seen_from_outside(*other.read, other.name, ""));
  return stops_among(check_filled_stack(facts, rules::data_needs_of(facts), stack, std::move(layout),
                                        capacity::rooms_of(facts.cluster.topology, stack.read->services),
                                        std::move(others))
                         .findings);
}

application::DataNeeds data_needs_of_files(const model::InputFiles& inputs) {
  const model::GivenStack& first = inputs.stacks.front();
  const Opened opened = open_layout(first.text, first.name, inputs);
  if (!opened.cluster) return {};
  const stackfile::Stack stack = stackfile::make_stack(*opened.cluster);
  return application::find_data_needs(*opened.cluster, stack, application::find_parts(*opened.cluster, stack));
}

StopsForDeploy stops_for_deploy(const rules::Facts& facts, const application::DataNeeds& needs,
                                const FilledStack& stack, std::span<const std::string> shared) {
  if (!stack.read) return {};
  model::Cluster layout;
  layout.shared.assign(shared.begin(), shared.end());
  const stackfile::DataPlaces places = rules::data_places({*stack.read, nullptr, layout, {}});
  const std::vector<capacity::StackRoom> anywhere(stack.read->services.size(), {.may_grow = true});
  const rules::Checked checked = check_filled_stack(facts, needs, stack, layout, anywhere);
  StopsForDeploy result;
  result.allows_plain_overlays =
      rules::is_allowed_anywhere(facts, rules::RuleId::overlay_unencrypted, stack.read->allowances);
  for (const text::Finding& finding : checked.findings) {
    result.stops.push_back({finding, stack.name, {}});
    for (const text::HarmfulSetting& each : finding.settings)
      result.stops.back().settings.push_back({each.service, each.path, each.when});
  }
  result.allows_two_writers =
      rules::is_allowed_anywhere(facts, rules::RuleId::database_run_twice, stack.read->allowances);
  for (const model::Service& service : stack.read->services)
    if (rules::local_data_of(service, places, rules::need_of(needs_of(facts, needs, stack), service)))
      result.with_local_data.insert(service.name);
  for (const rules::Allowed& each : checked.allowed)
    if (rules::id_of(each.finding) == rules::RuleId::volume_left_behind)
      result.with_local_data.erase(each.finding.place);
  return result;
}

}  // namespace planner::pipeline
