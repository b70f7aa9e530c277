#include "planner/commands/pipeline/add_findings.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/commands/pipeline/unknown_placement.hpp"
#include "planner/rules/wording/keep_in_place.hpp"

namespace planner::pipeline {
namespace {

/// Gives the findings on the whole Swarm their positions in the user's files. Allow comments and baselines refer to
/// these positions, so they must not change between releases.
class Positions {
 public:
  explicit Positions(const rules::Facts& facts) : facts_(facts), source_(facts.cluster.compose_source) {
    for (const model::ComposeFile& file : facts.cluster.compose) keys_.insert(file.where);
    for (const model::Service& service : facts.cluster.services)
      services_.insert({{service.name, &service}, {service.declared_name(), &service}});
  }

  /// A service of a compose file has the position of the key that names the file. Its findings belong to its own line.
  void move_from_key_of_files(text::Finding& finding) const {
    if (finding.file == facts_.file && keys_.contains(finding.where) && services_.contains(finding.place))
      move_to_service(finding);
  }

  /// Of the members of a quorum, the first one in the file gets the finding.
  void move_to_service(text::Finding& finding) const {
    std::set<text::SourceRange> positions;
    const bool is_on_part = rules::find_rule(finding.rule)->in_story && !finding.services.empty();
    for (const std::string& name : is_on_part ? finding.services : std::vector{name_of_subject(finding)})
      if (const auto service = services_.find(name); service != services_.end())
        if (const yaml::YamlField* written = source_.tree.service(service->second->name))
          positions.insert(written->where);
    if (!positions.empty()) move_to(*positions.begin(), finding);
  }

  /// A finding on a quorum or on the availability stays at the name of the service.
  void move_to_replicas(text::Finding& finding) const {
    const auto service = services_.find(name_of_subject(finding));
    if (service == services_.end() || finding.rule == "availability-goal-missed") return;
    const auto is_its_quorum = [&](const model::DataQuorum& quorum) {
      return quorum.id == finding.place && quorum.services == finding.services && !quorum.suspected;
    };
    const bool is_on_part = rules::find_rule(finding.rule)->in_story;
    if (finding.rule == "data-quorum-lost-with-domain" ||
        (is_on_part && (finding.services.size() > 1 || std::ranges::any_of(facts_.cluster.quorums, is_its_quorum))))
      return;
    move_to(service->second->replicas.where, finding);
  }

 private:
  static std::string name_of_subject(const text::Finding& finding) {
    return finding.services.empty() ? finding.place : finding.services.front();
  }

  void move_to(text::SourceRange where, text::Finding& finding) const {
    if (where.file <= 0) return;
    finding.where = where;
    finding.file = source_.files[at(where.file)];
  }

  const rules::Facts& facts_;
  const model::ComposeSource& source_;
  std::set<text::SourceRange> keys_;
  std::map<std::string_view, const model::Service*> services_;
};

/// Reports the allow comments of the spec that silenced nothing in `allowed`.
std::vector<text::Finding> unused_comments(const rules::Facts& facts, std::span<const rules::Allowed> allowed) {
  const auto ran = [](const rules::Rule& rule) { return rules::runs_by_default(rule) && !rule.on_layout; };
  std::vector<text::Allowance> own = facts.cluster.allowances;
  std::erase_if(own, [](const text::Allowance& each) { return each.where.file < 0; });  // Others may need those.
  return rules::run_rules({.unused = rules::unused_allowances(facts.file, own, allowed, facts.today, ran)});
}

bool counts_addresses(const rules::Rule& rule) { return rule.name == "network-too-small"; }

/// A table shows neither labels nor sizes. It can prove that tasks do not fit, and the rest is a hint.
void keep_what_table_proves(std::vector<text::Finding>& findings) {
  for (text::Finding& finding : findings)
    if (finding.rule != "replicas-do-not-fit" && finding.rule != "network-too-small")
      finding.severity = text::Severity::info;
}

/// The layout has been checked by itself, so these are the findings that the stacks add. They stand in the stack files.
std::vector<text::Finding> findings_on_given_stacks(const rules::Facts& facts, std::vector<rules::Allowed>& allowed) {
  const NodesShown shown = nodes_shown(facts);
  if (shown == NodesShown::none && !is_swarm_judged(facts)) return {};
  std::vector<text::Finding> findings =
      rules::run_rules({.facts = &facts}, shown == NodesShown::none ? counts_addresses : rules::needs_all_stacks);
  if (shown == NodesShown::names) keep_what_table_proves(findings);
  const Positions positions(facts);
  apply_comments(facts, findings, allowed);
  for (text::Finding& finding : findings) positions.move_to_service(finding);
  apply_comments(facts, findings, allowed);
  for (text::Finding& finding : findings) positions.move_to_replicas(finding);
  apply_comments(facts, findings, allowed);
  std::erase_if(findings, [](const text::Finding& finding) {
    return finding.where.file <= 0 && rules::group_of(*rules::find_rule(finding.rule)).name != "goals";
  });
  for (text::Finding& finding : findings)
    if (finding.where.file > 0) finding.file = facts.cluster.compose[at(finding.where.file - 1)].name;
  return findings;
}

std::vector<text::Finding> findings_on_layout(const rules::Facts& facts, std::vector<text::Finding> on_conversion,
                                              std::vector<rules::Allowed>& allowed) {
  std::vector<text::Finding> findings = rules::run_rules({.facts = &facts});
  if (facts.cluster.lists_stacks()) leave_to_single_stacks(facts.cluster, findings);
  std::ranges::move(on_conversion, std::back_inserter(findings));
  const Positions positions(facts);
  apply_comments(facts, findings, allowed);
  for (text::Finding& finding : findings) positions.move_from_key_of_files(finding);
  apply_comments(facts, findings, allowed);
  return findings;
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
  const bool given = facts.cluster.has_given_stacks();
  std::vector<text::Finding> findings = given ? findings_on_given_stacks(facts, found.allowed)
                                              : findings_on_layout(facts, std::move(on_conversion), found.allowed);
  rules::sort_findings(findings);
  std::ranges::move(found.kept, std::back_inserter(findings));
  if (given) rules::sort_findings(findings);
  if (!given && found.refused.empty())
    std::ranges::move(unused_comments(facts, found.allowed), std::back_inserter(findings));
  if (facts.dump) drop_guesses(findings, *facts.dump);
  rules::keep_in_place(facts.swarm_now, findings);
  rules::drop_repeated(findings, found.allowed);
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
  for (const model::StackSource& stack : cluster.stacks)
    for (const std::string& file : model::files_of(cluster, stack))
      (is_kept(stack.prefix) ? kept_files : other_files).insert(file);
  for (const model::ComposeFile& file : cluster.compose)
    if (!is_kept(cluster.stacks[file.stack].prefix)) other_keys.insert(file.where);
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (!is_kept(cluster.roles[i].stack))
      other_services.insert({cluster.services[i].name, cluster.services[i].declared_name()});
  std::erase_if(findings, [&](const text::Finding& finding) {
    const auto is_of_kept_stack = [&](const std::string& name) { return !other_services.contains(name); };
    if (std::ranges::any_of(finding.services, is_of_kept_stack)) return false;
    return other_services.contains(finding.place) ||
           (finding.rule == "missing-file" && other_keys.contains(finding.where)) ||
           (other_files.contains(finding.file) && !kept_files.contains(finding.file));
  });
}

}  // namespace planner::pipeline
