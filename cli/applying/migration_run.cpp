// The order of the role changes is safe only for the managers that it was found for, so each step checks them. A run
// keeps no record: the next one plans from the Swarm as it is then.
#include "cli/applying/migration_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "cli/applying/machine_state.hpp"
#include "cli/applying/membership.hpp"
#include "cli/applying/task_moves.hpp"
#include "cli/console/colours.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/operations/changes/migration_formats.hpp"
#include "planner/operations/steps/swarm_steps.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace apply = planner::apply;
namespace migration = planner::migration;
using migration::Action;
using migration::MigrationStep;
using planner::live::Node;

apply::NodeChange change_of(const MigrationStep& step) {
  if (step.changes_role()) return {.role = step.action == Action::promote ? "manager" : "worker"};
  if (step.action != Action::label) return {.availability = "drain"};
  return {.availability = step.availability ? std::string(planner::model::name_of(*step.availability)) : "",
          .add = step.add,
          .remove = step.remove};
}

migration::Migration plan_from(const apply::Evaluation& evaluation, const migration::Side& target) {
  const migration::Side swarm = evaluation.side();
  std::vector<planner::text::Finding> errors = planner::pipeline::refuse_steps(evaluation.opened, swarm.file, true);
  if (errors.empty()) errors = planner::pipeline::refuse_other_machines(swarm, target);
  if (!errors.empty()) stop_for("no steps lead from this Swarm to " + target.file, apply::problems_of(errors));
  return migration::plan_migration(swarm, target);
}

class MigrationRun {
 public:
  MigrationRun(Operation& operation, Streams& streams) : operation_(operation), streams_(streams) {}

  void run();

 private:
  void plan();
  const std::string& name_of(const MigrationStep& step) const { return plan_.all.hosts[step.host].known_as; }
  apply::Action action_of(const MigrationStep& step) const;
  bool is_lost_manager(const MigrationStep& step) const;
  std::string other_managers(std::size_t stage) const;
  Operation::Problems check_managers() const;
  void check_machines();
  void check_risks(bool only_of_roles);
  void take(const MigrationStep& step);
  void relabel(const MigrationStep& step);
  void change_role(const MigrationStep& step);
  void await_role(const MigrationStep& step);
  void finish();

  Operation& operation_;
  Streams& streams_;
  migration::Migration plan_;
  std::size_t stage_ = 0;
};

/// Nodes that are down now may stay down, because the plan knows that.
void MigrationRun::plan() {
  operation_.begin(false);
  operation_.await_swarm(
      "the managers to settle", [&] { return planner::live::why_repair_first(operation_.present().swarm); },
      Operation::Wait::brief);
  const std::unique_ptr<const apply::Evaluation> evaluation = operation_.evaluate();
  const migration::Side &target = *operation_.terms.spec, swarm = evaluation->side();
  plan_ = plan_from(*evaluation, target);
  const int columns = streams_.columns_out.value_or(planner::text::kPageWidth);
  print(streams_, planner::changes::emit_migration_text({swarm, target, plan_, ""}, columns).text() + "\n",
        Look::report);
  streams_.out.flush();
  for (const Node& node : operation_.present().swarm.nodes)
    if (planner::live::is_down(node)) operation_.expected.down.insert(node.id);
}

apply::Action MigrationRun::action_of(const MigrationStep& step) const {
  return {{operation_.node(name_of(step)).id}, change_of(step), step.action == Action::drain};
}

bool MigrationRun::is_lost_manager(const MigrationStep& step) const {
  return step.action == Action::demote && std::ranges::count(plan_.stages[step.stage - 1].members.lost, step.host) > 0;
}

/// Returns an empty string if the managers are those of the stage.
std::string MigrationRun::other_managers(std::size_t stage) const {
  const auto entry = [](const Node& node, bool is_up) {
    return planner::live::name_of(node) + (is_up ? "" : " (unreachable)");
  };
  std::vector<std::string> found, planned;
  for (const Node& node : operation_.present().swarm.nodes)
    if (node.manager) found.push_back(entry(node, apply::can_vote(node)));
  const planner::roles::Members& members = plan_.stages[stage].members;
  for (const bool is_up : {true, false})
    for (const std::size_t host : is_up ? members.up : members.lost) {
      const Node* node = operation_.present().find_node(plan_.all.hosts[host].known_as);
      planned.push_back(node == nullptr ? plan_.all.hosts[host].name : entry(*node, is_up));
    }
  std::ranges::sort(found);
  std::ranges::sort(planned);
  if (found == planned) return "";
  return fmt::format("the managers are {}, but the steps expect {}", planner::text::enumerate(found),
                     planner::text::enumerate(planned));
}

Operation::Problems MigrationRun::check_managers() const {
  const std::string difference = other_managers(stage_);
  if (difference.empty()) return {};
  return {{"", "Now " + difference + ".", "Start the managers that are unreachable, or let the next run plan anew."}};
}

/// A wrong address or login must not stop the run between two steps.
void MigrationRun::check_machines() {
  std::set<std::size_t> hosts;
  for (const MigrationStep& step : plan_.steps) {
    if (step.action != Action::label && step.action != Action::drain) hosts.insert(step.host);
    const auto& managers = plan_.stages[step.stage].members.up;
    if (step.action == Action::demote && !is_lost_manager(step)) hosts.insert(managers.begin(), managers.end());
  }
  for (const std::size_t index : hosts) {
    const migration::Host& host = plan_.all.hosts[index];
    if (!host.from)
      check_newcomer(operation_, host.known_as);
    else if (!host.down && (host.to || !has_left(operation_, operation_.node(host.known_as).id)))
      require_machine_of(operation_, operation_.node(host.known_as).id);
  }
}

/// Judges steps on the Swarm as it is now. Whether a service finds another node depends on the steps before, so that is
/// left to the plan.
void MigrationRun::check_risks(bool only_of_roles) {
  Operation::Problems risks;
  for (const MigrationStep& step : plan_.steps) {
    const Node* node = operation_.present().find_node(name_of(step));
    if (node == nullptr || planner::live::is_down(*node) || (only_of_roles && !step.changes_role())) continue;
    if (step.action == Action::join || step.action == Action::leave) continue;
    std::ranges::copy_if(operation_.outlook_of(action_of(step)).risks, std::back_inserter(risks),
                         [](const apply::Problem& risk) { return !risk.allow.empty(); });
  }
  operation_.refuse(only_of_roles ? "a change of a role is not safe now" : "a step is not safe now", std::move(risks));
}

/// Labels that stop no task need no complete Swarm.
void MigrationRun::relabel(const MigrationStep& step) {
  const apply::Action action = action_of(step);
  std::set<std::string> stopped;
  operation_.change_node(*action.nodes.begin(), change_of(step), [&] {
    operation_.look();
    apply::Outlook outlook = operation_.outlook_of(action);
    if (!outlook.stopped.empty()) outlook = operation_.approve(action, [&] { return check_managers(); });
    operation_.refuse("this step is not safe now", outlook.risks);
    stopped = outlook.stopped;
  });
  if (!stopped.empty())
    operation_.settle([&] { return apply::find_leftovers(operation_.present(), action.nodes, stopped); });
}

void MigrationRun::await_role(const MigrationStep& step) {
  const std::string machine = operation_.link.machine_of(operation_.node(name_of(step)).id);
  const bool promotes = step.action == Action::promote;
  try {
    operation_.await_swarm(fmt::format("{} to work as a {}", machine, promotes ? "manager" : "worker"), [&] {
      const std::string difference = other_managers(step.stage);
      return !difference.empty() || is_lost_manager(step) ? difference
                                                          : trouble_as_member(operation_, machine, promotes);
    });
  } catch (const Error& error) {
    if (!promotes) throw;
    throw Error(error.exit_code,
                Message("{}\nThe other managers must reach its port 2377. An engine before 26.1.4 may also need a "
                        "restart. If its log says \"failed to renew the certificate\", restart Docker on the leader "
                        "while all other managers are reachable.",
                        Lines{error.what()}));
  }
  stage_ = step.stage;
}

/// Demoting a manager that is unreachable stops nothing. Any other manager goes only while the rest can answer.
void MigrationRun::change_role(const MigrationStep& step) {
  const apply::Action action = action_of(step);
  std::set<std::string> stopped;
  operation_.change_node(*action.nodes.begin(), change_of(step), [&] {
    if (is_lost_manager(step)) {
      operation_.await_swarm(
          "the managers", [&] { return other_managers(stage_); }, Operation::Wait::brief);
      return;
    }
    if (step.action == Action::demote)
      for (const std::size_t host : plan_.stages[step.stage].members.up) {
        const std::string machine = operation_.link.machine_of(operation_.node(plan_.all.hosts[host].known_as).id);
        operation_.await(machine + " to work as a manager",
                         [&] { return trouble_as_member(operation_, machine, true); });
      }
    stopped = operation_.approve(action, [&] { return check_managers(); }).stopped;
  });
  await_role(step);
  if (!is_lost_manager(step))
    operation_.settle([&] { return apply::find_leftovers(operation_.present(), action.nodes, stopped); });
}

void MigrationRun::take(const MigrationStep& step) {
  if (step.action == Action::join) return join_swarm(operation_, name_of(step));
  operation_.look();
  if (step.action == Action::label) return relabel(step);
  if (step.changes_role()) return change_role(step);
  if (step.action == Action::leave && operation_.present().find_node(name_of(step)) == nullptr) return;
  const apply::Action action = action_of(step);
  const auto find_tasks = [&] { return find_undrained(operation_, action.nodes); };
  if (step.action == Action::leave) {
    operation_.expected.down.insert(*action.nodes.begin());
    return leave_swarm(operation_, *action.nodes.begin(), [&] { operation_.approve(action, find_tasks); });
  }
  operation_.approve(action, [&] { return check_managers(); });
  drain_nodes(operation_, action);
  operation_.settle(find_tasks);
}

/// Exit code 0 means that the nodes are as the spec says now.
void MigrationRun::finish() {
  operation_.look();
  restore_policies(operation_);
  if (!plan_.is_complete())
    throw Error(ExitCode::check_failed,
                "the migration is incomplete: see INCOMPLETE above. Fix that, and run the same command again");
  if (plan_.steps.empty()) return;
  operation_.await_swarm("the managers to settle",
                         [&] { return planner::live::why_repair_first(operation_.present().swarm); });
  const migration::Migration rest = plan_from(*operation_.evaluate(), *operation_.terms.spec);
  if (!rest.steps.empty() || !rest.is_complete())
    throw Error(ExitCode::check_failed,
                "the Swarm has changed meanwhile, so steps are left: run the same command again");
}

void MigrationRun::run() {
  plan();
  const bool is_dry_run = operation_.options.is_dry_run;
  check_machines();
  if (is_dry_run && !plan_.steps.empty()) operation_.settle();
  check_risks(!is_dry_run);
  if (is_dry_run) {
    if (operation_.has_refused() || !plan_.is_complete())
      throw Error(ExitCode::check_failed, "nothing was changed. Some steps are not safe now");
    print(streams_, "The checks passed. Nothing was changed.\n");
    return;
  }
  for (std::size_t i = 0; i < plan_.steps.size(); ++i) {
    operation_.show(
        fmt::format("[{}/{}] {}", i + 1, plan_.steps.size(), planner::changes::title_of(plan_, plan_.steps[i])));
    try {
      take(plan_.steps[i]);
    } catch (const Error& error) {
      throw Error(error.exit_code,
                  Message("{}\nIt has stopped in step {} of {}. Fix the cause, and run the same command again.",
                          Lines{error.what()}, i + 1, plan_.steps.size()));
    }
  }
  finish();
  print(streams_, fmt::format("Done. The nodes are as {} says.\n", operation_.terms.spec->file));
}

}  // namespace

void run_migration(Operation& operation, Streams& streams) { MigrationRun(operation, streams).run(); }

}  // namespace applying
}  // namespace cli
