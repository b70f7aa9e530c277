// This file runs the rules that declare a Rule::harm on the evaluated stack, whichever kind of input it came from.
#include "planner/commands/pipeline/find_hazards.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/input/stackfile/named_files.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/rehearsable.hpp"
#include "planner/rules/hazards.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::pipeline {
namespace {

bool harms_running_service(const rules::Rule& rule) { return rules::informs_evaluator(rule) && rule.running; }

bool harms_planned_service(const rules::Rule& rule) { return rules::informs_evaluator(rule) && !rule.on_layout; }

/// Of the rules on Facts, only this one needs no spec.
bool harms_across_stacks(const rules::Rule& rule) { return rule.id == rules::RuleId::name_in_several_stacks; }

/// A stack that was read from stack files lacks the keys that deploy refuses or ignores, so these rules check the
/// files.
bool is_about_written_keys(const rules::Rule& rule) {
  return rules::informs_evaluator(rule) && rules::needs_written_file(rule);
}

/// Only all stacks together show that two of them publish one port.
bool harms_written_service(const rules::Rule& rule) {
  return rules::informs_evaluator(rule) && (!is_about_written_keys(rule) || rule.id == rules::RuleId::port_clash);
}

std::vector<text::Finding> findings_in_stack(const model::Cluster& cluster, stackfile::Stack& stack,
                                             rules::RuleFilter filter, bool planned = false) {
  stackfile::StackFile file = stackfile::read_stack(std::move(stack.tree), "stack.yml");
  file.planned = planned;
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

/// Returns the hazards that only the files of each stack show.
std::vector<model::Hazard> hazards_in_files(const model::Cluster& cluster, const stackfile::Stack& stack,
                                            const std::vector<SingleStack>& singles) {
  if (singles.empty()) return {};
  // The copy leaves out the services, which would clash with themselves.
  const model::Cluster layout = cluster.has_layout() ? model::infrastructure_of(cluster) : model::Cluster();
  std::map<std::string_view, std::vector<model::Service>> names;
  for (const model::Service& service : stack.services)
    names[service.stack].push_back({.name = service.name, .part_of = service.part_of});

  std::vector<model::Hazard> hazards;
  for (const SingleStack& single : singles) {
    capacity::StackOnLayout judged;
    judged.rooms.resize(single.file.services.size());
    judged.stack.mtu = stack.mtu;
    const rules::FileAndLayout input{single.file, stack.mtu ? &judged : nullptr, layout, {&single.file, 1}};
    std::vector<text::Finding> findings = single.converted ? single.converted->findings
                                          : single.source->as_written
                                              ? rules::run_rules({.files = {&input, 1}}, is_about_written_keys)
                                              : single.findings;
    std::erase_if(findings,
                  [](const text::Finding& each) { return !rules::informs_evaluator(*rules::find_rule(each.rule)); });
    use_names_in_swarm(single, findings);
    for (model::Hazard& hazard : rules::hazards_of(findings, names[single.source->prefix])) {
      hazard.condition.stack = single.source->prefix;
      if (!single.source->error) hazards.push_back(std::move(hazard));
    }
  }
  return hazards;
}

std::vector<text::Finding> findings_in_cluster(model::Cluster& cluster, stackfile::Stack& stack) {
  rules::Facts facts;
  std::swap(facts.cluster, cluster);
  std::swap(facts.stack, stack);
  const rules::RuleFilter filter = facts.cluster.is_planned() ? rules::informs_evaluator : harms_across_stacks;
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts}, filter);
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
void add_unset_variables(const yaml::YamlValue& tree, const std::string& stack, model::Cluster& cluster) {
  std::vector<std::string> names;
  for (const yaml::YamlField& section : tree.entries)
    if (!section.key.starts_with("x-")) add_required_variables(section.value, names);
  // The rules get a password as a variable even if it has a value.
  if (const model::StackSource* source = model::find_stack(cluster, stack); source && source->input)
    std::erase_if(names, [&](const std::string& name) { return source->input->scope->known.contains(name); });
  if (names.empty()) return;
  cluster.hazards.push_back({.service = "",
                             .harm = model::Harm::start,
                             .condition = {.kind = model::kVariablesCondition,
                                           .clause = "you set {} in the shell that deploys",
                                           .things = std::move(names),
                                           .stack = stack}});
}

/// A spec may have services of both kinds, and the rules see all of them.
std::vector<text::Finding> findings_of_kind(const model::Cluster& cluster, stackfile::Stack& stack, bool as_written) {
  std::set<std::string> others;
  for (const model::Service& service : stack.services)
    if ((service.as_written || cluster.has_given_stacks()) != as_written) others.insert(service.name);
  if (others.size() == stack.services.size()) return {};
  const rules::RuleFilter filter = as_written     ? harms_written_service
                                   : cluster.live ? harms_running_service
                                                  : harms_planned_service;
  std::vector<text::Finding> findings = findings_in_stack(cluster, stack, filter, !as_written && !cluster.live);
  std::erase_if(findings, [&](const text::Finding& finding) { return others.contains(finding.place); });
  // Stacks that were only found in one folder may be alternatives. A clash within one of them has its own finding.
  if (std::ranges::any_of(cluster.stacks, &model::StackSource::guessed))
    for (text::Finding& finding : findings)
      if (rules::id_of(finding) == rules::RuleId::port_clash && finding.severity == text::Severity::error)
        finding.bearing = {};
  return findings;
}

}  // namespace

void find_hazards(model::Cluster& cluster, stackfile::Stack& stack, const model::InputFiles& inputs) {
  find_hazards(cluster, stack, single_stacks(cluster, inputs));
}

void find_hazards(model::Cluster& cluster, stackfile::Stack& stack, const std::vector<SingleStack>& singles) {
  std::vector<text::Finding> findings = findings_in_cluster(cluster, stack);
  if (cluster.lists_stacks()) leave_to_single_stacks(cluster, findings);
  const bool has_services = !std::ranges::all_of(cluster.services, &model::Service::placeholder);
  if (cluster.control == model::Control::centralized && has_services)
    for (const bool as_written : {false, true})
      std::ranges::move(findings_of_kind(cluster, stack, as_written), std::back_inserter(findings));
  cluster.hazards = hazards_in_files(cluster, stack, singles);
  std::ranges::move(rules::hazards_of(findings, stack.services), std::back_inserter(cluster.hazards));
  for (model::Hazard& hazard : application::find_balancer_reach(cluster, stack).hazards) {
    hazard.at_balancer = true;
    cluster.hazards.push_back(std::move(hazard));
  }

  for (const SingleStack& single : singles)
    if (!single.source->error)
      add_unset_variables((single.converted ? single.converted->file : single.file).root, single.source->prefix,
                          cluster);
  if (has_services && singles.empty() && !cluster.live) add_unset_variables(stack.tree, "", cluster);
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
            std::holds_alternative<rules::CheckOf<live::Swarm>>(rule.also) || rules::group_of(rule).name == "live");
  };
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts}, is_about_tasks);
  if (facts.cluster.only_runs())  // find_hazards has no dump.
    std::ranges::move(rules::run_rules({.facts = &facts}, harms_across_stacks), std::back_inserter(findings));
  std::ranges::move(rules::hazards_of(findings, facts.stack.services), std::back_inserter(facts.cluster.hazards));
}

}  // namespace planner::pipeline
