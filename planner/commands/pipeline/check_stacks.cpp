// The tree of a planned stack is read like a user's own file. Each value has its position in the compose file or spec
// that it comes from, so the findings point to what the user wrote.
#include "planner/commands/pipeline/check_stacks.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/path.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/commands/pipeline/partial_file.hpp"
#include "planner/commands/pipeline/side_by_side.hpp"
#include "planner/rules/services/local_data.hpp"

namespace planner::pipeline {
namespace {

bool holds_after_deploy(const rules::Rule& rule) { return rule.running; }

bool finds_refused(const rules::Rule& rule) { return rule.refused && rules::needs_only_files(rule); }

bool needs_only_names_of_nodes(const rules::Rule& rule) {
  return rule.id == rules::RuleId::stack_unplaceable || rule.id == rules::RuleId::proxy_asks_one_manager;
}

template <class T>
void move_all(std::vector<T> from, std::vector<T>& to) {
  std::ranges::move(from, std::back_inserter(to));
}

/// All parts of a service have the same mistakes at the same place: keeps those of the first part. `findings` are
/// sorted by file, position and rule. Different services have the same place if they share a YAML anchor.
void keep_one_part(std::vector<text::Finding>& findings, const std::map<std::string, std::string>& part_of) {
  const auto service_of = [&](const text::Finding& each) -> const std::string& {
    return part_of.contains(each.place) ? part_of.at(each.place) : each.place;
  };
  std::vector<text::Finding> kept;
  std::size_t first = 0;  // of those at the same place
  for (text::Finding& finding : findings) {
    const auto is_here = [&](const text::Finding& other) {
      return other.rule == finding.rule && other.file == finding.file && other.where == finding.where;
    };
    if (first == kept.size() || !is_here(kept[first])) first = kept.size();
    const auto repeats = [&](const text::Finding& other) {
      return service_of(other) == service_of(finding) &&
             (other.place != finding.place || other.message == finding.message);
    };
    if (std::ranges::none_of(std::span(kept).subspan(first), repeats)) kept.push_back(std::move(finding));
  }
  findings = std::move(kept);
}

/// `in.judged` is set if there are nodes, and `findings` has those that are known already.
rules::Checked run_on_written_file(const rules::FileAndLayout& in, const Ask& ask, std::string_view today,
                                   std::vector<text::Finding> findings) {
  const rules::Inputs inputs{.files = {&in, 1}, .today = today};
  const PartialFile partial(in.stack);
  const auto without_guesses = [&](std::vector<text::Finding> found) {
    std::erase_if(found, [&](const text::Finding& each) { return partial.may_be_supplied(each); });
    return found;
  };
  move_all(without_guesses(rules::run_rules(inputs)), findings);
  rules::Checked checked = rules::apply_allowances(std::move(findings), in.stack, today);
  if (ask.file_rules != FileRules::with_practice) return checked;
  // Advice follows the other findings at the same position.
  rules::Checked advice = rules::apply_allowances(without_guesses(rules::run_rules(inputs, rules::is_practice)),
                                                  in.stack, today, rules::is_practice);
  move_all(std::move(advice.findings), checked.findings);
  move_all(std::move(advice.allowed), checked.allowed);
  return checked;
}

/// Only the converted stack has the services of the files that `include` and `extends` name.
void add_findings_in_followed_files(const rules::Facts& facts, const ConvertedFile& converted,
                                    const rules::FileAndLayout& in, const Ask& ask, rules::Checked& checked) {
  const std::vector<model::ComposeFile>& files = facts.cluster.compose;
  const PartialFile partial(in.stack);
  std::vector<text::Finding> findings;
  for (text::Finding& finding :
       check_written_file({converted.file, nullptr, in.layout, {&converted.file, 1}, in.swarm_judged}, ask,
                          facts.cluster.today)
           .findings) {
    if (finding.where.file <= 0) continue;
    const bool is_followed = files[at(finding.where.file - 1)].named_by != model::ComposeFile::NamedBy::user;
    if (!is_followed && !partial.may_be_supplied(finding)) continue;
    finding.file = facts.cluster.compose_source.files[at(finding.where.file)];
    findings.push_back(std::move(finding));
  }
  apply_comments(facts, findings, checked.allowed);
  move_all(std::move(findings), checked.findings);
}

/// The user's files have their own positions and comments.
rules::Checked check_written_stack(const rules::Facts& facts, const SingleStack& stack, const rules::FileAndLayout& in,
                                   const Ask& ask) {
  if (ask.depth < Depth::findings) return {};
  rules::Checked checked = check_written_file(in, ask, facts.cluster.today);
  move_all(stack.findings, checked.findings);
  name_origins(checked.findings, model::files_of(facts.cluster, *stack.source));
  if (stack.converted) add_findings_in_followed_files(facts, *stack.converted, in, ask, checked);
  return checked;
}

/// A file of the plan has the positions and comments of its sources.
rules::Checked check_planned_stack(const rules::Facts& facts, const SingleStack& stack, rules::FileAndLayout in,
                                   const Ask& ask) {
  const model::Cluster& cluster = facts.cluster;
  const model::ComposeSource& source = cluster.compose_source;
  capacity::StackOnLayout on_nodes;
  const bool runs_all = ask.depth >= Depth::findings;
  if (cluster.live || runs_all) {  // What Docker refuses does not depend on the nodes.
    on_nodes.rooms = capacity::rooms_of(cluster.topology, in.stack.services);
    in.judged = &on_nodes;
  }
  const rules::RuleFilter filter = cluster.live ? holds_after_deploy
                                   : runs_all   ? rules::needs_only_files
                                                : finds_refused;
  std::vector<text::Finding> findings = rules::run_rules({.files = {&in, 1}}, filter);
  for (text::Finding& finding : findings)
    if (finding.file == in.stack.file)
      finding.file = finding.where.file <= 0 ? facts.file : source.files[at(finding.where.file)];
  for (const std::size_t file : stack.source->all_files()) {
    const stackfile::StackFile comments{.file = source.files[file + 1], .allowances = source.allowances[file + 1]};
    const rules::FileAndLayout alone{comments, nullptr, in.layout, {&comments, 1}};
    move_all(rules::run_rules({.files = {&alone, 1}}, filter), findings);
  }
  std::ranges::stable_sort(findings, std::ranges::greater{}, &text::Finding::severity);
  std::ranges::stable_sort(findings, {},
                           [](const text::Finding& each) { return std::tie(each.file, each.where, each.rule); });
  std::map<std::string, std::string> part_of;  // The findings call a service by its key in its stack.
  for (const model::Service& service : facts.stack.services)
    if (!service.part_of.empty())
      part_of.emplace(service.name.substr(service.stack.empty() ? 0 : service.stack.size() + 1),
                      service.part_of.substr(service.stack.empty() ? 0 : service.stack.size() + 1));
  keep_one_part(findings, part_of);
  rules::Checked checked{std::move(findings), {}};
  apply_comments(facts, checked.findings, checked.allowed);
  return checked;
}

/// Returns true if the finding says why the user's files cannot be read, or why Docker would refuse a file of the plan.
bool is_refusal(const text::Finding& finding, const model::StackSource& source) {
  if (finding.severity != text::Severity::error) return false;
  return source.as_written ? source.error.has_value()
                           : rules::find_rule(finding.rule)->refused && !finding.among_stacks;
}

void add_lines_of(const yaml::YamlValue& value, text::SourceRange table,
                  std::map<std::pair<int, int>, text::SourceRange>& tables) {
  tables.emplace(std::pair(value.where.file, value.where.line), table);
  for (const yaml::YamlValue& item : value.items) add_lines_of(item, table, tables);
  for (const yaml::YamlField& entry : value.entries) {
    tables.emplace(std::pair(entry.where.file, entry.where.line), table);
    add_lines_of(entry.value, table, tables);
  }
}

/// A comment at the header of a service in the spec covers all lines of that table.
void apply_comments_at_tables(const rules::Facts& facts, std::vector<text::Finding>& findings,
                              std::vector<rules::Allowed>& allowed) {
  if (facts.cluster.allowances.empty() || findings.empty()) return;
  std::map<std::pair<int, int>, text::SourceRange> tables;  // by file and line
  for (const model::Service& service : facts.cluster.services)
    if (service.compose_keys) add_lines_of(service.compose_keys->tree, service.where, tables);
  std::erase_if(findings, [&](const text::Finding& finding) {
    const auto table = tables.find({finding.where.file, finding.where.line});
    if (table == tables.end()) return false;
    std::vector<text::Finding> moved{finding};
    moved.front().where = table->second;
    move_all(rules::silence(moved, facts.file, facts.cluster.allowances, facts.cluster.today), allowed);
    return moved.empty();
  });
}

/// Where no name changes, the tree of all services is the one stack that is deployed. This describes it in `source`.
std::vector<SingleStack> borrow_whole_tree(rules::Facts& facts, const model::FileSize& size_of,
                                           model::StackSource& source) {
  const model::Cluster& cluster = facts.cluster;
  std::vector<SingleStack> stacks;
  source.name = cluster.name;
  if (!cluster.stacks.empty()) source.files = cluster.stacks.front().all_files();
  if (cluster.control == model::Control::centralized &&
      !std::ranges::all_of(cluster.services, &model::Service::placeholder))
    stacks.push_back({&source, take_planned_file(facts, size_of), {}, true});
  return stacks;
}

SideBySide side_by_side_of(const rules::Facts& facts, const std::vector<SingleStack>& stacks) {
  if (stacks.size() == 1) return SideBySide(std::vector<stackfile::StackFile>(1));  // No other stack looks at it.
  std::vector<stackfile::StackFile> outside;
  for (const SingleStack& stack : stacks) {
    const std::vector<std::string> files = model::files_of(facts.cluster, *stack.source);
    outside.push_back(seen_from_outside(stack.file, stack.source->prefix, files.empty() ? facts.file : files.front()));
  }
  return SideBySide(std::move(outside));
}

model::Cluster nodes_for_files(const rules::Facts& facts) {
  const NodesShown shown = nodes_shown(facts);
  model::Cluster layout = shown == NodesShown::none ? model::Cluster() : model::infrastructure_of(facts.cluster);
  layout.topology.labels_unknown = shown == NodesShown::names;
  layout.control = facts.cluster.control;
  layout.shared = facts.cluster.shared;
  layout.dns = facts.cluster.dns;
  return layout;
}

/// Returns what the rules on the file of `stack` know of the cluster. `nodes` keeps a copy for all stacks.
const model::Cluster& layout_seen_by(const SingleStack& stack, const rules::Facts& facts, const Ask& ask,
                                     std::optional<model::Cluster>& nodes) {
  if (stack.is_whole_tree) return facts.cluster;
  if (!nodes) {
    nodes = ask.layout != nullptr ? *ask.layout : nodes_for_files(facts);
    nodes->running_beside = facts.cluster.running_beside;
  }
  if (ask.layout == nullptr || !stack.source->prefix.empty())
    nodes->quorums = quorums_seen_by(*stack.source, facts.cluster);
  return *nodes;
}

void check_stack(const rules::Facts& facts, const SingleStack& stack, const rules::FileAndLayout& in, const Ask& ask,
                 StackFindings& found) {
  rules::Checked checked = stack.source->as_written ? check_written_stack(facts, stack, in, ask)
                                                    : check_planned_stack(facts, stack, in, ask);
  for (text::Finding& finding : checked.findings) {
    const bool refused = is_refusal(finding, *stack.source);
    if (refused && !stack.source->as_written) found.refused_by_stack[stack.source->name].push_back(finding);
    if (!refused) use_names_in_swarm(stack, {&finding, 1});
    (refused ? found.refused : found.kept).push_back(std::move(finding));
  }
  for (rules::Allowed& each : checked.allowed) use_names_in_swarm(stack, {&each.finding, 1});
  move_all(std::move(checked.allowed), found.allowed);
}

}  // namespace

std::vector<model::DataQuorum> quorums_seen_by(const model::StackSource& stack, const model::Cluster& cluster) {
  std::vector<model::DataQuorum> quorums;
  for (const model::DataQuorum& quorum : cluster.quorums) {
    if (quorum.assumed) continue;
    for (std::string& name : quorums.emplace_back(quorum).services)
      if (!stack.prefix.empty() && name.starts_with(stack.prefix + "_")) name.erase(0, stack.prefix.size() + 1);
  }
  return quorums;
}

NodesShown nodes_shown(const rules::Facts& facts) {
  if (!facts.cluster.has_layout()) return NodesShown::none;
  const live::NodeSource source = facts.dump ? facts.dump->nodes.back().source : live::NodeSource::inspect;
  if (source == live::NodeSource::inspect) return NodesShown::all;
  return source == live::NodeSource::node_ls ? NodesShown::names : NodesShown::none;
}

bool is_swarm_judged(const rules::Facts& facts) {
  if (!facts.cluster.has_layout()) return facts.cluster.stacks.size() > 1;
  return facts.capacity && nodes_shown(facts) != NodesShown::none;
}

model::Cluster layout_for_files(const rules::Facts& facts) {
  return nodes_shown(facts) == NodesShown::all ? facts.cluster : nodes_for_files(facts);
}

rules::Checked check_written_file(rules::FileAndLayout in, const Ask& ask, std::string_view today) {
  const model::Cluster& layout = in.layout;
  if (layout.control != model::Control::centralized || layout.topology.nodes.empty())
    return run_on_written_file(in, ask, today, {});
  capacity::StackOnLayout on_nodes{capacity::rooms_of(layout.topology, in.stack.services), {}, {}};
  on_nodes.stack.mtu = stackfile::underlay_mtu(layout);
  // The tasks of a stack that could not be joined with the others must at least fit by themselves.
  if (!in.swarm_judged && !layout.topology.labels_unknown) on_nodes = capacity::judge_stack(layout, in.stack);
  in.judged = &on_nodes;
  if (!layout.topology.labels_unknown) return run_on_written_file(in, ask, today, {});

  // A table shows the engines, and that no node has a name or a role. Milder findings do not rest on that.
  std::vector<text::Finding> findings = rules::run_rules({.files = {&in, 1}}, needs_only_names_of_nodes);
  std::erase_if(findings,
                [](const text::Finding& each) { return each.severity != rules::find_rule(each.rule)->severity; });
  model::Cluster engines = model::without_nodes(layout);
  engines.topology.labels_unknown = true;
  return run_on_written_file(
      {in.stack, nullptr, engines, in.files, in.swarm_judged, in.traefiks, in.one_swarm, in.stack_name}, ask, today,
      std::move(findings));
}

StackFindings check_stacks(rules::Facts& facts, std::vector<SingleStack> stacks, const model::InputFiles& inputs,
                           const Ask& ask) {
  model::StackSource of_tree;
  if (stacks.empty()) stacks = borrow_whole_tree(facts, inputs.size, of_tree);
  SideBySide side_by_side = side_by_side_of(facts, stacks);
  std::optional<model::Cluster> nodes;
  const bool knows_needs = facts.cluster.has_layout() && !facts.application.parts.empty();
  const application::DataNeeds needs = knows_needs ? rules::data_needs_of(facts) : application::DataNeeds();
  StackFindings found;
  for (std::size_t i = 0; i < stacks.size(); ++i)
    side_by_side.with(i, stacks[i].file, [&](const stackfile::StackFile& file, const Neighbours& neighbours) {
      const model::StackSource& source = *stacks[i].source;
      const rules::FileAndLayout in{.stack = file,
                                    .layout = layout_seen_by(stacks[i], facts, ask, nodes),
                                    .files = neighbours.files,
                                    .swarm_judged = is_swarm_judged(facts) && !source.error,
                                    .traefiks = &neighbours.traefiks,
                                    .one_swarm = !source.guessed,
                                    .stack_name = source.guessed ? std::string_view() : source.prefix,
                                    .needs = {&needs, source.prefix}};
      check_stack(facts, stacks[i], in, ask, found);
    });
  if (!stacks.empty() && stacks.front().is_whole_tree) facts.stack.tree = std::move(stacks.front().file.root);
  // A rule explains a mistake better than the reader does, so the reader's error is added only where no rule has one.
  std::set<std::string> explained;
  for (const text::Finding& finding : found.refused) explained.insert(text::path_from("", finding.file));
  for (const text::Finding& error : facts.compose_errors)
    if (error.rule != "invalid-compose" || error.names_cause || !explained.contains(error.file))
      found.refused.push_back(error);
  for (text::Finding build : facts.cluster.compose_source.unnamed_builds) {
    build.rule = rules::rule_name(rules::RuleId::image_missing);
    const auto is_same = [&](const text::Finding& each) { return each.rule == build.rule && each.key == build.place; };
    if (ask.depth >= Depth::findings && std::ranges::none_of(found.kept, is_same))
      found.kept.push_back(std::move(build));
  }
  return found;
}

void apply_comments(const rules::Facts& facts, std::vector<text::Finding>& findings,
                    std::vector<rules::Allowed>& allowed) {
  const model::ComposeSource& source = facts.cluster.compose_source;
  move_all(rules::silence(findings, facts.file, facts.cluster.allowances, facts.cluster.today), allowed);
  apply_comments_at_tables(facts, findings, allowed);
  for (std::size_t i = 1; i < source.files.size(); ++i)
    move_all(rules::silence(findings, source.files[i], source.allowances[i], facts.cluster.today), allowed);
}

}  // namespace planner::pipeline
