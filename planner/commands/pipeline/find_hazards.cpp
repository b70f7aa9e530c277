// This file runs the rules that declare a Rule::harm on the evaluated stack, whichever kind of input it came from.
#include "planner/commands/pipeline/find_hazards.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/stackfile/named_files.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/rehearsable.hpp"
#include "planner/rules/hazards.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/traefik_providers.hpp"

namespace planner::pipeline {
namespace {

bool harms_running_service(const rules::Rule& rule) { return rules::informs_evaluator(rule) && rule.running; }

bool harms_planned_service(const rules::Rule& rule) { return rules::informs_evaluator(rule) && !rule.on_layout; }

/// A stack that was read from stack files lacks the keys that deploy refuses or ignores, so these rules check the
/// files.
bool is_about_written_keys(const rules::Rule& rule) {
  return rules::informs_evaluator(rule) && rules::needs_written_file(rule);
}

bool harms_written_service(const rules::Rule& rule) {
  return rules::informs_evaluator(rule) && !is_about_written_keys(rule);
}

std::vector<text::Finding> findings_in_stack(const model::Cluster& cluster, stackfile::Stack& stack,
                                             rules::RuleFilter filter) {
  stackfile::StackFile file = stackfile::read_stack(std::move(stack.tree), "stack.yml");
  file.planned = !cluster.live && !cluster.as_written;
  // As in `lint`, the rules get no nodes that are made up, and none whose labels are not known.
  const bool has_nodes = cluster.has_layout() && !cluster.topology.labels_unknown;
  const model::Cluster no_nodes = model::without_nodes(cluster);
  capacity::StackOnLayout on_layout;
  if (has_nodes) on_layout.rooms = capacity::rooms_of(cluster.topology, file.services);
  const std::vector<const model::Service*> traefiks = rules::traefiks_in({&file, 1});
  const rules::FileAndLayout input{.stack = file,
                                   .judged = has_nodes ? &on_layout : nullptr,
                                   .layout = has_nodes ? cluster : no_nodes,
                                   .files = {&file, 1},
                                   .traefiks = &traefiks};
  std::vector<text::Finding> findings = rules::run_rules({.files = {&input, 1}}, filter);
  stack.tree = std::move(file.root);
  return findings;
}

/// Each stack is merged as `lint -c` merges it, because a later file can cause or remove a finding.
std::vector<text::Finding> findings_in_files(const model::Cluster& cluster, const stackfile::Stack& stack,
                                             const model::InputFiles& inputs) {
  text::Sources sources;
  std::map<std::string, std::vector<std::string>> files_of;
  for (const model::GivenStack& given : inputs.stacks) {
    sources.emplace(given.name, given.text);
    files_of[given.stack].push_back(given.name);
  }
  std::vector<stackfile::StackFile> files;
  std::vector<std::string> stack_names;
  for (const auto& [stack_name, names] : files_of) {
    std::optional<stackfile::StackFile> file = merge_stacks(sources, names, inputs.variables).stack;
    if (!file) continue;
    stackfile::look_up_sizes(*file, inputs.size);
    stackfile::look_up_env_files(*file, inputs);
    files.push_back(std::move(*file));
    stack_names.push_back(stack_name);
  }
  // The copy leaves out the services, which would clash with themselves.
  const model::Cluster layout = cluster.has_layout() ? model::infrastructure_of(cluster) : model::Cluster();
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < files.size(); ++i) {
    capacity::StackOnLayout judged;
    judged.rooms.resize(files[i].services.size());
    judged.stack.mtu = stack.mtu;
    const rules::FileAndLayout input{files[i], stack.mtu ? &judged : nullptr, layout, files};
    for (text::Finding& finding : rules::run_rules({.files = {&input, 1}}, is_about_written_keys)) {
      finding.place = stackfile::deployed_name(stack_names[i], finding.place);
      findings.push_back(std::move(finding));
    }
  }
  return findings;
}

std::vector<text::Finding> findings_in_spec(model::Cluster& cluster, stackfile::Stack& stack) {
  rules::Facts facts;
  std::swap(facts.cluster, cluster);
  std::swap(facts.stack, stack);
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts}, rules::informs_evaluator);
  std::swap(facts.cluster, cluster);
  std::swap(facts.stack, stack);
  return findings;
}

void add_required_variables(const yaml::YamlValue& value, std::vector<std::string>& names) {
  for (const yaml::YamlField& entry : value.entries) add_required_variables(entry.value, names);
  for (const yaml::YamlValue& item : value.items) add_required_variables(item, names);
  if (value.text.find('?') != std::string::npos)
    std::ranges::move(stackfile::variables_required(value.text), std::back_inserter(names));
}

/// Docker refuses to deploy without a required variable (${NAME:?}). If values were given, the stack has none left.
void add_unset_variables(const stackfile::Stack& stack, model::Cluster& cluster) {
  std::vector<std::string> names;
  if (!cluster.live || cluster.as_written) add_required_variables(stack.tree, names);
  // The stack has made-up values for the variables in its constraints.
  if (const yaml::YamlValue* services = cluster.compose_source.tree.root().get("services");
      services != nullptr && cluster.as_written)
    add_required_variables(*services, names);
  if (!names.empty())
    cluster.hazards.push_back(
        {.service = "",
         .harm = model::Harm::start,
         .condition = {model::kVariablesCondition, "you set {} in the shell that deploys", std::move(names)}});
}

}  // namespace

void find_hazards(model::Cluster& cluster, stackfile::Stack& stack, const model::InputFiles& inputs) {
  std::vector<text::Finding> findings;
  if (cluster.as_written)
    findings = findings_in_files(cluster, stack, inputs);
  else if (!cluster.live)
    findings = findings_in_spec(cluster, stack);
  const rules::RuleFilter filter = cluster.as_written ? harms_written_service
                                   : cluster.live     ? harms_running_service
                                                      : harms_planned_service;
  if (cluster.control == model::Control::centralized &&
      !std::ranges::all_of(cluster.services, &model::Service::placeholder))
    std::ranges::move(findings_in_stack(cluster, stack, filter), std::back_inserter(findings));
  cluster.hazards = rules::hazards_of(findings, stack.services);
  if (!std::ranges::all_of(cluster.services, &model::Service::placeholder)) add_unset_variables(stack, cluster);
}

void find_hazards_of_stops(model::Cluster& cluster, stackfile::Stack& stack, const model::InputFiles& inputs) {
  find_hazards(cluster, stack, inputs);
  std::erase_if(cluster.hazards, [](const model::Hazard& each) { return each.harm != model::Harm::comeback; });
}

std::vector<text::Finding> findings_after_deploy(const model::Cluster& cluster) {
  stackfile::Stack stack = stackfile::make_stack(cluster);
  return findings_in_stack(cluster, stack, [](const rules::Rule& rule) { return rule.running; });
}

void add_hazards_of_tasks(rules::Facts& facts) {
  const auto is_about_tasks = [](const rules::Rule& rule) {
    return rules::informs_evaluator(rule) &&
           (std::holds_alternative<rules::CheckOf<rules::JudgedStack>>(rule.check) ||
            std::holds_alternative<rules::CheckOf<live::Dump>>(rule.also) || rules::group_of(rule).name == "live");
  };
  std::ranges::move(rules::hazards_of(rules::run_rules({.facts = &facts}, is_about_tasks), facts.stack.services),
                    std::back_inserter(facts.cluster.hazards));
}

}  // namespace planner::pipeline
