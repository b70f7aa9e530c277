// A run keeps no record: the next one plans from the Swarm as it is then.
#include "cli/applying/label_run.hpp"

#include <fmt/format.h>

#include "cli/console/colours.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/operations/apply/label_plan.hpp"
#include "planner/operations/deploy/change_list.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace apply = planner::apply;
using apply::LabelPlan;
using apply::LabelStep;

std::string line_of(const LabelStep& step, bool is_dry_run) {
  std::string line = fmt::format("{} {} ({}):", is_dry_run ? "would label" : "labelled", step.name, step.node);
  for (const auto& [key, value] : step.change.add) line += fmt::format(" {}={}", key, value);
  for (const std::string& key : step.change.remove) line += fmt::format(" (without {})", key);
  return planner::text::visible_text(line) + "\n";
}

std::string result_of(const LabelPlan& plan, bool is_dry_run) {
  std::set<std::string> nodes;
  for (const LabelStep& step : plan.steps) nodes.insert(step.node);
  if (nodes.empty()) return fmt::format("nothing to do: all {} nodes have their labels already\n", plan.targets);
  return fmt::format("{} of {} nodes {}\n", nodes.size(), plan.targets,
                     is_dry_run ? "would be labelled; nothing was changed" : "labelled");
}

/// The tasks that an earlier step has stopped may still be starting elsewhere, so a risk for tasks gets time to pass.
void approve_labels(Operation& operation, const LabelStep& step) {
  const auto find_trouble = [&] {
    operation.refuse("the Swarm has changed meanwhile",
                     apply::plan_labels(operation.present(), operation.terms).refusals);
    const Operation::Problems risks = apply::risks_for_tasks(operation.present(), operation.terms, {step});
    return risks.empty() ? "" : "a change is not safe now:\n" + planner::deploy::list_of_problems(risks);
  };
  operation.await_swarm("the tasks on other nodes than " + step.name, find_trouble, Operation::Wait::brief);
}

void take_step(Operation& operation, const LabelStep& step) {
  std::set<std::string> stopped;
  operation.change_node(step.node, step.change, [&] {
    if (step.is_harmless) return;
    approve_labels(operation, step);
    stopped = apply::stopped_by(operation.present(), step);
  });
  if (stopped.empty()) return;
  operation.await_swarm("the tasks to stop", [&] {
    const Operation::Problems left = apply::find_leftovers(operation.present(), {step.node}, stopped);
    return left.empty() ? "" : left.front().message;
  });
}

/// Exit code 0 means that the labels are as the spec says now.
void take_steps(Operation& operation, const LabelPlan& plan, Streams& streams) {
  try {
    for (const LabelStep& step : plan.steps) {
      take_step(operation, step);
      print(streams, line_of(step, false));
      streams.out.flush();
    }
    operation.look();
    const LabelPlan rest = apply::plan_labels(operation.present(), operation.terms);
    operation.refuse("the Swarm has changed meanwhile", rest.refusals);
    if (!rest.steps.empty()) throw Error(ExitCode::check_failed, "the Swarm has changed meanwhile");
  } catch (const Error& error) {
    throw Error(error.exit_code, Message("{}\nFix the cause, and run the same command again.", Lines{error.what()}));
  }
}

}  // namespace

void run_labelling(Operation& operation, Streams& streams) {
  if (!operation.link.look()) operation.link.refuse();
  LabelPlan plan = apply::plan_labels(operation.present(), operation.terms);
  if (plan.refusals.empty()) plan.refusals = apply::risks_for_tasks(operation.present(), operation.terms, plan.steps);
  for (const std::string& note : plan.notes) operation.show("note: " + note);
  if (!plan.refusals.empty()) stop_for("nothing was labelled. Fix this first", plan.refusals);

  const bool is_dry_run = operation.options.is_dry_run;
  if (is_dry_run)
    for (const LabelStep& step : plan.steps) print(streams, line_of(step, true));
  else if (!plan.steps.empty())
    take_steps(operation, plan, streams);
  print(streams, result_of(plan, is_dry_run));
}

}  // namespace applying
}  // namespace cli
