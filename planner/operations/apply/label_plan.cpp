#include "planner/operations/apply/label_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/operations/apply/action_outlook.hpp"
#include "planner/operations/apply/label_data.hpp"
#include "planner/operations/deploy/refusals.hpp"

namespace planner::apply {
namespace {

using NodeLabel = model::Labels::value_type;

bool fits(const docker::NodeAttributes& node, const live::RunningService& service) {
  return docker::may_run(node, docker::read_placement(service.constraints).constraints);
}

docker::NodeAttributes attributes_after(docker::NodeAttributes node, const NodeChange& change) {
  node.labels = labels_after(std::move(node.labels), change);
  return node;
}

bool changes_existing_label(const live::Node& node, const NodeChange& change) {
  return !change.remove.empty() || std::ranges::any_of(change.add, [&](const NodeLabel& label) {
    return std::ranges::count(node.labels, label.first, &live::Label::key) > 0;
  });
}

void add_steps(const live::Swarm& swarm, const LabelChanges& changes, std::vector<LabelStep>& steps) {
  for (const live::Node& node : swarm.nodes) {
    const auto found = changes.find(node.id);
    if (found == changes.end()) continue;
    const NodeChange& change = found->second;
    if (change.add.empty() && change.remove.empty()) continue;
    const docker::NodeAttributes before = live::attributes_of(node), after = attributes_after(before, change);
    const bool is_noticed = std::ranges::any_of(swarm.services, [&](const live::RunningService& service) {
      return fits(before, service) != fits(after, service);
    });
    steps.push_back({node.id, node.hostname, change, !is_noticed && !changes_existing_label(node, change)});
  }
}

/// The changes in three rounds. A pin that moves is on no node between the last two, so nothing else comes between.
struct Rounds {
  LabelChanges others, pins_removed = {}, pins_added = {};

  /// A pin also leaves a node that the spec does not know.
  void move_pin(const stackfile::CustomLabel& pin, const live::Nodes& holders) {
    for (const live::Node* holder : holders) {
      std::erase(others[holder->id].remove, pin.key);
      pins_removed[holder->id].remove.push_back(pin.key);
    }
    for (auto& [id, change] : others) {
      const bool is_holder = std::ranges::count(holders, id, &live::Node::id) > 0;
      const auto label = std::ranges::find(change.add, pin.key, &NodeLabel::first);
      if (label == change.add.end() || (!is_holder && label->second != pin.value)) continue;
      pins_added[id].add.push_back(*label);
      change.add.erase(label);
    }
  }
};

/// Of the other changes, those that only add come first, so that a task finds its new node before it loses the old one.
std::vector<LabelStep> steps_for(const Present& present, const Terms& terms, LabelChanges changes) {
  Rounds rounds{std::move(changes)};
  for (const stackfile::CustomLabel& pin : find_pins(present.swarm, terms))
    if (const live::Nodes holders = wrong_holders(present, pin); !holders.empty()) rounds.move_pin(pin, holders);
  std::vector<LabelStep> steps;
  add_steps(present.swarm, rounds.others, steps);
  std::stable_partition(steps.begin(), steps.end(),
                        [&](const LabelStep& step) { return stopped_by(present, step).empty(); });
  add_steps(present.swarm, rounds.pins_removed, steps);
  add_steps(present.swarm, rounds.pins_added, steps);
  return steps;
}

/// Returns what the steps change in all. A label that one removes and a later one adds is in both lists.
LabelChanges sum_of(const std::vector<LabelStep>& steps) {
  LabelChanges changes;
  for (const LabelStep& step : steps) {
    std::ranges::copy(step.change.add, std::back_inserter(changes[step.node].add));
    std::ranges::copy(step.change.remove, std::back_inserter(changes[step.node].remove));
  }
  return changes;
}

/// The user may leave out the name of the stack.
std::vector<Problem> not_meant(std::vector<Problem> problems, const Present& present, Terms terms,
                               std::vector<std::string>& notes) {
  std::set<std::string> stacks;
  for (const live::RunningService& service : present.swarm.services) stacks.insert(service.stack);
  for (const model::StackSource& stack : terms.spec->cluster.stacks) stacks.insert(stack.name);
  stacks.insert(terms.spec->stack.name);
  terms.request.allowed = deploy::meant_allowances(terms.request.allowed, problems, stacks, notes);
  return not_allowed(std::move(problems), terms);
}

/// Whoever lets a service leave its data lets it stop.
Problem interruption_of(const std::string& service, std::string message, std::string fix) {
  return {service, std::move(message), std::move(fix), {service, "data:" + service}};
}

void add_stranded(const Present& present, const LabelChanges& changes, std::vector<Problem>& risks) {
  const live::Swarm after = relabelled_nodes(present.swarm, changes);
  for (const live::RunningService& running : present.swarm.services)
    if (std::ranges::any_of(running.tasks, [&](const live::Task& task) { return is_up(present, task); }) &&
        std::ranges::count(risks, running.name, &Problem::service) == 0 &&
        !live::fitting_nodes(present.swarm, running).empty() && live::fitting_nodes(after, running).empty())
      risks.push_back(interruption_of(running.name,
                                      fmt::format("With the new labels, no node could run {}.", running.name),
                                      "First deploy it with constraints that the new labels meet too."));
}

bool has_data_in_mounts(const live::RunningService& service, const Terms& terms) {
  const deploy::ServiceData data = data_of(service, terms);
  return !data.stored.mounts.empty() && !data.kept.unmounted;
}

/// risks_for_data() judges mounts by the labels after all steps, and add_stranded() the nodes that are left. The
/// outlook sees only one step, after which a pin may be on no node.
void add_risks_of_outlook(const Present& present, const Terms& terms, const Outlook& outlook,
                          std::vector<Problem>& risks) {
  for (const Problem& risk : outlook.risks) {
    if (risk.allow.empty()) continue;
    const std::string& what = risk.allow.front();
    const live::RunningService* service = present.swarm.find_service(what.substr(what.find(':') + 1));
    if (service != nullptr && what == service->name)
      risks.push_back(interruption_of(what, risk.message, risk.fix));
    else if (service == nullptr || !what.starts_with("data:") || !has_data_in_mounts(*service, terms))
      risks.push_back(risk);
  }
  for (const Member& member : outlook.others)
    risks.push_back(
        {"",
         fmt::format("A member of {} would stop, and Swarm does not show whether the others have caught up.",
                     member.store),
         "swarmplan migrate --apply can test that on their machines.",
         {"unchecked:" + member.store}});
}

}  // namespace

LabelPlan plan_labels(const Present& present, const Terms& terms) {
  if (std::optional<Problem> problem = deploy::other_swarm(terms.request, present.swarm))
    return {.refusals = {std::move(*problem)}};
  LabelTargets targets = find_label_targets(present.swarm, *terms.spec);
  LabelPlan plan{targets.count, {}, std::move(targets.problems), std::move(targets.notes)};
  if (!plan.refusals.empty()) return plan;
  plan.steps = steps_for(present, terms, std::move(targets.changes));
  if (plan.steps.empty()) return plan;

  const LabelChanges changes = sum_of(plan.steps);
  std::vector<Problem> risks = risks_for_data(present, terms, changes);
  add_stranded(present, changes, risks);
  const auto is_not_new = [&](const LabelStep& step) {
    return changes_existing_label(*present.swarm.find_node(step.node), step.change);
  };
  if (const auto problem = deploy::unnamed_swarm(terms.request, present.swarm))
    if (std::ranges::any_of(plan.steps, is_not_new)) risks.push_back(*problem);
  plan.refusals = not_meant(std::move(risks), present, terms, plan.notes);
  return plan;
}

std::set<std::string> stopped_by(const Present& present, const LabelStep& step) {
  std::set<std::string> names;
  const live::Node* node = present.swarm.find_node(step.node);
  if (node == nullptr) return names;
  const docker::NodeAttributes after = attributes_after(live::attributes_of(*node), step.change);
  const auto is_there = [&](const live::Task& task) { return task.node == step.node && occupies_node(present, task); };
  for (const live::RunningService& service : present.swarm.services)
    if (std::ranges::any_of(service.tasks, is_there) && !fits(after, service)) names.insert(service.name);
  return names;
}

std::vector<Problem> risks_for_tasks(const Present& present, const Terms& terms, const std::vector<LabelStep>& steps) {
  Terms with_tests = terms;
  with_tests.has_test = true;  // The outlook then lists all members, and does not ask for --ready.
  std::unique_ptr<const Evaluation> evaluation;
  std::vector<Problem> risks;
  for (const LabelStep& step : steps) {
    if (stopped_by(present, step).empty()) continue;
    if (evaluation == nullptr) evaluation = evaluate(present, terms);
    if (!evaluation->is_valid()) return problems_of(evaluation->opened.errors);
    const Outlook outlook = find_outlook(present, *evaluation, with_tests, {{step.node}, step.change});
    add_risks_of_outlook(present, terms, outlook, risks);
  }
  std::vector<std::string> notes;
  return not_meant(std::move(risks), present, terms, notes);
}

}  // namespace planner::apply
