#include "planner/commands/pipeline/add_findings.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "planner/analysis/capacity/unseen_nodes.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/commands/pipeline/finding_positions.hpp"
#include "planner/input/live/swarm.hpp"
#include "planner/input/stackfile/mere_pin.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/swarm_labels.hpp"
#include "planner/rules/wording/keep_in_place.hpp"

namespace planner::pipeline {
namespace {

/// The output of `docker service ps` shows no constraints or volumes, so the rules assume that such a service can move.
std::set<std::string_view> services_without_placement(const live::Swarm& dump) {
  std::set<std::string_view> names;
  for (const live::RunningService& service : dump.services)
    if (service.placement_unknown) names.insert(service.name);
  return names;
}

/// Removes the findings about services whose placement the dump does not show. `findings` are the lint results for that
/// same dump. Keeps the findings of the rules about running tasks and about the managers' quorum.
void drop_guesses(std::vector<text::Finding>& findings, const live::Swarm& dump) {
  const std::set<std::string_view> unknown = services_without_placement(dump);
  std::erase_if(findings, [&](const text::Finding& finding) {
    const rules::Rule* rule = unknown.contains(finding.place) ? rules::find_rule(finding.rule) : nullptr;
    // The place of a finding on the managers may have the name of a service.
    return rule != nullptr && rules::group_of(*rule).name != "live" && rules::group_of(*rule).name != "quorum";
  });
}

/// Reports the allow comments of the spec that silenced nothing in `allowed`.
std::vector<text::Finding> unused_comments(const rules::Facts& facts, std::span<const rules::Allowed> allowed) {
  const auto ran = [](const rules::Rule& rule) {
    const bool may_stop_deploy = rule.stops_stack && rule.wider;  // The deploy sees more of the nodes.
    return rules::runs_by_default(rule) && !rule.on_layout && !may_stop_deploy;
  };
  std::vector<text::Allowance> own = facts.cluster.allowances;
  std::erase_if(own, [](const text::Allowance& each) { return each.where.file < 0; });  // Others may need those.
  return rules::run_rules({.unused = rules::unused_allowances(facts.file, own, allowed, facts.cluster.today, ran)});
}

bool is_about_networks(const rules::Rule& rule) {
  return rule.id == rules::RuleId::network_too_small || rule.id == rules::RuleId::name_in_several_stacks;
}

bool counts_tasks(const rules::Rule& rule) { return rule.id == rules::RuleId::replicas_do_not_fit; }

/// Runs the rules on the whole Swarm as far as the input has their facts. What it cannot prove is a hint.
std::vector<text::Finding> run_on_shown_nodes(const rules::Facts& facts) {
  const NodesShown shown = nodes_shown(facts);
  std::vector<text::Finding> findings;
  if (shown != NodesShown::none) findings = rules::run_rules({.facts = &facts}, rules::needs_all_stacks);
  if (!facts.cluster.has_layout() && capacity::may_fit_nowhere(facts.stack.services))
    findings = rules::run_rules({.facts = &facts}, counts_tasks);
  for (text::Finding& finding : findings) {
    const rules::Rule& rule = *rules::find_rule(finding.rule);
    const bool is_proved =
        shown == NodesShown::all || (shown == NodesShown::names && (counts_tasks(rule) || is_about_networks(rule)));
    if (!is_proved) finding.severity = text::Severity::info;
  }
  if (shown == NodesShown::none && is_swarm_judged(facts))
    std::ranges::move(rules::run_rules({.facts = &facts}, is_about_networks), std::back_inserter(findings));
  return findings;
}

/// A comment at the name or the replicas of any of its services allows a finding.
void apply_comments_at_services(const rules::Facts& facts, const FindingPositions& positions,
                                std::vector<text::Finding>& findings, std::vector<rules::Allowed>& allowed) {
  std::set<std::string_view> commented;
  for (const std::vector<text::Allowance>& of_file : facts.cluster.compose_source.allowances)
    for (const text::Allowance& comment : of_file) commented.insert(comment.rule);
  std::erase_if(findings, [&](const text::Finding& finding) {
    if (!commented.contains(finding.rule)) return false;
    for (const text::SourceRange where : positions.of_services(finding)) {
      std::vector<text::Finding> moved{finding};
      positions.move_to(where, moved.front());
      apply_comments(facts, moved, allowed);
      if (moved.empty()) return true;
    }
    return false;
  });
}

/// The layout has been checked by itself, so this keeps the findings that the stacks add, and moves them to their
/// files.
void keep_to_stack_files(const rules::Facts& facts, const FindingPositions& positions,
                         std::vector<text::Finding>& findings) {
  for (text::Finding& finding : findings) positions.move_to_first_service(finding);
  std::erase_if(findings, [](const text::Finding& finding) {
    return finding.where.file <= 0 && rules::group_of(*rules::find_rule(finding.rule)).name != "goals";
  });
  for (text::Finding& finding : findings)
    if (finding.where.file > 0) finding.file = facts.cluster.compose[at(finding.where.file - 1)].name;
}

bool is_data_pin(const model::Text& text) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*text);
  return constraint && stackfile::is_pin_label(rules::node_label_key(constraint->key));
}

/// A pin is deliberate if it keeps a service with data, or chooses the node of a single replica. A label for a place is
/// no pin, even if only one node has it. Without data, neither is one for hardware.
bool has_deliberate_pin(const application::Part& part, const model::Service& service) {
  if (!part.service.pinned || !rules::is_pinned(service) || stackfile::asks_only_for_places(service)) return false;
  const bool has_other_risk =
      part.members.up == 0 || part.fatal.nodes.size() != 1 || part.service.restarts_empty || part.is_member();
  const bool stays_with_data =
      part.service.data.may_stay_behind() || std::ranges::any_of(service.constraints, is_data_pin);
  const bool chooses_node =
      service.count() == 1 && std::ranges::none_of(model::values_of(service.constraints), stackfile::restricts_nodes);
  return !has_other_risk && (stays_with_data || chooses_node);
}

/// Without an application goal, it is only a hint that a service stops with the node to which it is pinned on purpose.
void accept_pins(const rules::Facts& facts, std::vector<text::Finding>& findings) {
  if (!facts.cluster.has_layout() || !facts.cluster.goals.application.empty()) return;
  std::map<std::string_view, const model::Service*> services;
  for (const model::Service& service : facts.cluster.services) services.emplace(service.name, &service);
  std::set<std::string_view> pinned;
  for (const application::Part& part : facts.application.parts)
    if (services.contains(part.id) && has_deliberate_pin(part, *services.at(part.id))) pinned.insert(part.id);
  for (text::Finding& finding : findings)
    if (finding.severity == text::Severity::warning && pinned.contains(finding.place) &&
        (rules::id_of(finding) == rules::RuleId::application_lost_with_domain ||
         rules::id_of(finding) == rules::RuleId::stack_unplaceable))
      finding.severity = text::Severity::info;
}

/// An error that names the cause of a refusal takes its place.
void explain_refusals(std::vector<text::Finding>& findings, std::vector<text::Finding>& refusals) {
  for (text::Finding& refusal : refusals) {
    if (refusal.same_as.empty()) continue;
    const auto cause = std::ranges::find_if(findings, [&](const text::Finding& each) {
      return each.severity == text::Severity::error && each.place == refusal.place &&
             std::ranges::count(refusal.same_as, each.rule) > 0;
    });
    if (cause == findings.end()) continue;
    refusal = std::move(*cause);
    findings.erase(cause);
  }
}

}  // namespace

std::vector<text::Finding> findings_on_conversion(const std::vector<SingleStack>& stacks) {
  std::vector<text::Finding> all;
  for (const SingleStack& stack : stacks) {
    if (stack.source->as_written) continue;
    const auto first = all.insert(all.end(), stack.findings.begin(), stack.findings.end());
    use_names_in_swarm(stack, {first, all.end()});
  }
  return all;
}

void add_findings(const rules::Facts& facts, std::vector<text::Finding> on_conversion, StackFindings& found) {
  const bool is_layout_checked = facts.cluster.has_given_stacks();
  std::vector<text::Finding> findings =
      is_layout_checked ? run_on_shown_nodes(facts) : rules::run_rules({.facts = &facts});
  if (facts.cluster.lists_stacks()) leave_to_single_stacks(facts.cluster, findings);
  std::ranges::move(on_conversion, std::back_inserter(findings));
  const FindingPositions positions(facts);
  apply_comments(facts, findings, found.allowed);
  for (text::Finding& finding : findings) positions.move_from_key_of_files(finding);
  apply_comments(facts, findings, found.allowed);
  apply_comments_at_services(facts, positions, findings, found.allowed);
  if (is_layout_checked) keep_to_stack_files(facts, positions, findings);
  rules::sort_findings(findings);
  std::ranges::move(found.kept, std::back_inserter(findings));
  if (is_layout_checked)
    rules::sort_findings(findings);
  else if (found.refused.empty())
    std::ranges::move(unused_comments(facts, found.allowed), std::back_inserter(findings));
  if (facts.dump) drop_guesses(findings, *facts.dump);
  rules::keep_in_place(facts.swarm_now, findings);
  rules::drop_repeated(findings, found.allowed);
  accept_pins(facts, findings);
  explain_refusals(findings, found.refused);
  if (facts.dump) live::name_files(findings, facts.dump->files);
  found.kept = std::move(findings);
}

void keep_to_one_stack(const rules::Facts& facts, std::vector<text::Finding>& findings) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.only_stack.empty()) return;
  const auto is_kept = [&](const std::string& stack) {
    return stack == cluster.only_stack ||
           (!facts.stacks.empty() && std::ranges::binary_search(facts.stacks.front().uses, stack));
  };
  std::set<std::string> kept_files, other_files, other_services;
  std::set<text::SourceRange> other_keys;
  for (const model::StackSource& stack : cluster.stacks) {
    std::set<std::string>& files = is_kept(stack.prefix) ? kept_files : other_files;
    for (const std::string& file : model::files_of(cluster, stack)) files.insert(file);
    for (const std::size_t file : stack.followed_files) files.insert(cluster.compose_source.files[file + 1]);
  }
  for (const model::ComposeFile& file : cluster.compose)
    if (!is_kept(cluster.stacks[file.stack].prefix)) other_keys.insert(file.where);
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (!is_kept(cluster.roles[i].stack))
      other_services.insert({cluster.services[i].name, cluster.services[i].declared_name()});
  std::erase_if(findings, [&](const text::Finding& finding) {
    if (!finding.settings.empty() && !finding.settings.front().stack.empty())
      return std::ranges::none_of(finding.settings, is_kept, &text::HarmfulSetting::stack);
    const auto is_of_kept_stack = [&](const std::string& name) { return !other_services.contains(name); };
    if (std::ranges::any_of(finding.services, is_of_kept_stack)) return false;
    return other_services.contains(finding.place) ||
           (finding.rule == "missing-file" && other_keys.contains(finding.where)) ||
           (other_files.contains(finding.file) && !kept_files.contains(finding.file));
  });
}

}  // namespace planner::pipeline
