#include "cli/applying/maintenance_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cli/applying/machine_work.hpp"
#include "cli/applying/task_moves.hpp"
#include "cli/console/colours.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/steps/swarm_steps.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace apply = planner::apply;
using Names = std::vector<std::string>;
using Machines = std::vector<MachineWork>;

apply::Action reboot_of(const Machines& machines, bool moves_first) {
  apply::Action action{.nodes = {}, .moves_first = moves_first};
  for (const MachineWork& machine : machines) action.nodes.insert(machine.id());
  return action;
}

bool breaks_a_service(const planner::migration::Upgrade& upgrade) {
  const auto is_error = [](const planner::text::Finding& each) {
    return each.severity == planner::text::Severity::error;
  };
  return std::ranges::any_of(upgrade.found_mixed, is_error) || std::ranges::any_of(upgrade.found_after, is_error);
}

class MaintenanceRun {
 public:
  MaintenanceRun(Operation& operation, const MaintenanceWork& work, Streams& streams)
      : operation_(operation), work_(work), streams_(streams), notes_(work.progress_file) {}

  void run();

 private:
  bool is_dry_run() const { return operation_.options.is_dry_run; }
  bool lacks_consent_to_upgrade() const { return breaks_a_service_ && !operation_.terms.allows("upgrade"); }
  bool has_progress_of_this_work() const;
  bool has_progress_of_this_swarm() const;
  [[noreturn]] void refuse_progress_file() const;
  void refuse_other_commands() const;
  void note_commands();
  std::string plan(const apply::Evaluation& evaluation);
  void announce(const std::string& order);
  Machines machines_of(const Names& names);
  bool is_done(const std::string& name) const;
  void take_all();
  void take_batch(const Names& names);
  void take(const Machines& machines);
  void resume(const Machines& machines);
  void work_on(const Machines& all, const Machines& left);
  void finish(const Machines& machines);
  Message how_to_go_on() const;

  Operation& operation_;
  const MaintenanceWork& work_;
  Streams& streams_;
  ProgressNotes notes_;
  std::vector<Names> batches_;
  std::size_t batch_ = 0;  // its number
  std::set<std::string> to_spread_;
  bool breaks_a_service_ = false;
  Names left_out_;
};

/// A dry run need not repeat the options of the run.
bool MaintenanceRun::has_progress_of_this_work() const {
  const apply::MaintenanceProgress& progress = notes_.all();
  return progress.is_of(work_.engine, work_.reboots) || (is_dry_run() && progress.is_of(work_.engine, true));
}

/// Before version 4, only the names of the nodes show the Swarm.
bool MaintenanceRun::has_progress_of_this_swarm() const {
  const apply::MaintenanceProgress& progress = notes_.all();
  if (!progress.swarm.empty()) return progress.swarm == operation_.present().swarm.swarm_id;
  const auto is_in_swarm = [&](const auto& node) { return operation_.present().find_node(node.first) != nullptr; };
  return progress.nodes.empty() || std::ranges::any_of(progress.nodes, is_in_swarm);
}

void MaintenanceRun::refuse_progress_file() const {
  throw Error(ExitCode::bad_input, work_.progress_file +
                                       " belongs to another Swarm or to other options: finish that run, or choose "
                                       "another file with --progress");
}

/// The nodes that are done would be skipped, although the new commands have not run on them. A command that has failed
/// on the first node can be corrected.
void MaintenanceRun::refuse_other_commands() const {
  const apply::MaintenanceProgress& progress = notes_.all();
  if (progress.commands.empty() || progress.commands == apply::digest_of_commands(work_.befores, work_.runs)) return;
  if (!progress.has_worked() || (is_dry_run() && work_.runs.empty() && work_.befores.empty())) return;
  Message words(
      "nothing was changed, because {} belongs to a run with other commands for --run or --before. To continue that "
      "run, repeat "
      "its commands. To start again on all nodes with the new ones, first run:",
      work_.progress_file);
  for (const std::string& name : progress.unfinished)
    words += Message("\n  {}", planner::text::shell_command(
                                   {"docker", "node", "update", "--availability", notes_.of(name).was, name}));
  words += Message("\n  {}", planner::text::shell_command({"rm", work_.progress_file}));
  throw Error(ExitCode::bad_input, words);
}

void MaintenanceRun::note_commands() {
  const std::string digest = apply::digest_of_commands(work_.befores, work_.runs);
  if (notes_.all().commands != digest) notes_.note("commands", digest);
}

/// Returns the text of the order.
std::string MaintenanceRun::plan(const apply::Evaluation& evaluation) {
  const planner::migration::Side swarm = evaluation.side();
  const planner::changes::PlannedMaintenance planned = planner::pipeline::plan_maintenance(
      evaluation.opened, swarm, operation_.terms.spec, work_.engine, operation_.terms.inputs);
  batches_.clear();
  for (const planner::stops::RebootBatch& batch : planned.order.batches)
    batches_.push_back(planner::changes::names_in(planned, batch));
  for (const planner::failure::ForceUpdate& update : planned.order.spread_again)
    if (update.risk.empty()) to_spread_.insert(update.service);
  breaks_a_service_ = planned.upgrade && breaks_a_service(*planned.upgrade);
  const int columns = streams_.columns_out.value_or(planner::text::kPageWidth);
  return planner::changes::emit_applied_maintenance(planned, columns).text() + "\n";
}

void MaintenanceRun::announce(const std::string& order) {
  print(streams_, order, Look::report);
  streams_.out.flush();
  if (lacks_consent_to_upgrade())
    operation_.refuse("the upgrade is not safe",
                      {{"", "It breaks what is marked BREAKS above.", "Fix that first.", {"upgrade"}}});
}

Machines MaintenanceRun::machines_of(const Names& names) {
  Machines machines;
  for (const std::string& name : names)
    if (operation_.present().find_node(name) != nullptr) machines.emplace_back(operation_, work_, notes_, name);
  return machines;
}

bool MaintenanceRun::is_done(const std::string& name) const {
  const planner::live::Node* node = operation_.present().find_node(name);
  if (node == nullptr) return true;
  if (!work_.engine.empty() && planner::migration::runs_release(node->engine, work_.engine)) return true;
  return std::ranges::any_of(notes_.all().nodes, [&](const auto& each) {
    return !each.second.was.empty() && operation_.present().find_node(each.first) == node;
  });
}

void MaintenanceRun::work_on(const Machines& all, const Machines& left) {
  const apply::Action action = reboot_of(all, false);
  operation_.expected.away = action.nodes;
  drain_nodes(operation_, action);
  for (const MachineWork& machine : left)
    machine.work([&] { operation_.approve(action, [&] { return find_undrained(operation_, action.nodes); }); });
}

void MaintenanceRun::finish(const Machines& machines) {
  for (const MachineWork& machine : machines) machine.bring_back();
  operation_.expected.away.clear();
  restart_lost_tasks(operation_);
  operation_.settle();
  for (const MachineWork& machine : machines) machine.pause_if_it_was();
  for (const MachineWork& machine : machines) operation_.await_checks(machine.id());
  const std::unique_ptr<const apply::Evaluation> evaluation = operation_.evaluate();
  operation_.await_members(
      apply::members_on(operation_.present(), *evaluation, operation_.terms, reboot_of(machines, false).nodes));
  for (const std::string& service : to_spread_)
    if (notes_.all().had.contains(service) && !notes_.all().spread.contains(service))
      spread_again(operation_, service, [&] { notes_.note("spread/" + service, "yes"); });
  restore_policies(operation_);
  notes_.note(fmt::format("done/{}", batch_), "yes");
  operation_.expected.had.clear();
}

void MaintenanceRun::take(const Machines& machines) {
  const apply::Action action = reboot_of(machines, true);
  if (is_dry_run()) {
    operation_.refuse("this step is not safe now", operation_.outlook_of(action).risks);
    for (const MachineWork& machine : machines) machine.make_sure();
    return;
  }
  for (const MachineWork& machine : machines) machine.make_sure();
  apply::Outlook outlook = operation_.approve(action);
  for (const MachineWork& machine : machines) machine.prepare();
  if (!work_.befores.empty() || operation_.terms.has_test) outlook = operation_.approve(action);
  if (notes_.all().task.empty()) notes_.note("task", "maintain:" + work_.engine);
  if (notes_.all().swarm.empty()) notes_.note("swarm", operation_.present().swarm.swarm_id);
  note_commands();
  for (const std::string& service : outlook.stopped) {
    const apply::Present& present = operation_.present();
    const int up = apply::count_tasks(present, *present.swarm.find_service(service)).up;
    notes_.note(fmt::format("tasks/{}/{}", batch_, service), std::to_string(up));
  }
  for (const MachineWork& machine : machines) machine.note_begin();
  operation_.expected.had = notes_.all().had;
  work_on(machines, machines);
  finish(machines);
}

/// Tasks that an earlier run has lost need not come back if the user allows that they are missing.
void MaintenanceRun::resume(const Machines& machines) {
  const apply::Action action = reboot_of(machines, true);
  operation_.show((is_dry_run() ? "It would go on with " : "Going on with ") +
                  planner::text::enumerate(notes_.all().unfinished));
  operation_.expected.away = action.nodes;
  for (const auto& [service, count] : notes_.all().had)
    if (!operation_.terms.allows("missing:" + service)) operation_.expected.had[service] = count;
  if (is_dry_run()) return operation_.refuse("this step is not safe now", operation_.outlook_of(action).risks);

  note_commands();
  Machines left;
  for (const MachineWork& machine : machines)
    if (!machine.is_worked()) left.push_back(machine);
  if (!left.empty()) {
    operation_.approve(action);
    for (const MachineWork& machine : left)
      if (operation_.node(machine.id()).availability != "drain") machine.prepare();
    work_on(machines, left);
  }
  finish(machines);
}

/// A batch is taken apart if that may spare a service, because the tasks have moved since the order was found.
void MaintenanceRun::take_batch(const Names& names) {
  const Machines machines = machines_of(names);
  bool is_together = machines.size() == 1;
  if (!is_together) {
    const apply::Outlook outlook = operation_.outlook_of(reboot_of(machines, true));
    is_together = outlook.risks.empty() && !outlook.takes_several_members;
  }
  if (is_together)
    take(machines);
  else
    for (const MachineWork& machine : machines) take({machine});
}

void MaintenanceRun::take_all() {
  for (const Names& batch : batches_) {
    ++batch_;
    if (!is_dry_run()) operation_.settle();
    Names names;
    const char* skipped = is_dry_run() ? "done or begun already: " : "done already: ";
    for (const std::string& name : batch) {
      if (is_done(name)) continue;
      const bool is_ready = planner::live::is_ready(operation_.node(name));
      (is_ready ? names : left_out_).push_back(name);
      if (!is_ready) skipped = "left out: ";
    }
    const char* state = names.empty() ? skipped : is_dry_run() ? "to do: " : "";
    operation_.show(fmt::format("[{}/{}] {}{}", batch_, batches_.size(), state,
                                planner::text::enumerate(names.empty() ? batch : names)));
    if (!names.empty()) take_batch(names);
  }
}

Message MaintenanceRun::how_to_go_on() const {
  Message words("Fix the cause, and run the same command again. {} says what is done.", work_.progress_file);
  for (const std::string& name : notes_.all().unfinished)
    if (const planner::live::Node* node = operation_.present().find_node(name))
      words += Message("\nUntil then, the availability of {} is {}.", name, node->availability);
  return words;
}

void MaintenanceRun::run() {
  if (notes_.has_file() && !has_progress_of_this_work()) refuse_progress_file();
  const Names unfinished = notes_.all().unfinished;
  const std::unique_ptr<const apply::Evaluation> evaluation = operation_.begin(!unfinished.empty());
  if (!has_progress_of_this_swarm()) refuse_progress_file();
  refuse_other_commands();
  if (notes_.has_file())
    operation_.show(fmt::format("{} is from an earlier run, which has reached {}. This run goes on from there.",
                                work_.progress_file,
                                planner::text::counted(static_cast<int>(notes_.all().nodes.size()), "node")));
  std::string order = plan(*evaluation);
  try {
    if (!unfinished.empty() && !lacks_consent_to_upgrade()) {
      resume(machines_of(unfinished));
      order = plan(*operation_.evaluate());  // The first order was found for a Swarm that lacked these nodes.
    }
    announce(order);
    if (is_dry_run()) operation_.settle();
    take_all();
    if (!is_dry_run()) restore_policies(operation_);
  } catch (const Error& error) {
    if (is_dry_run() || notes_.all().task.empty()) throw;
    operation_.link.look();
    throw Error(error.exit_code, Message("{}\n{}", Lines{error.what()}, Lines{how_to_go_on().text()}));
  }
  if (operation_.has_refused()) throw Error(ExitCode::check_failed, "nothing was changed. Some steps are not safe now");
  if (!is_dry_run()) notes_.remove_file();
  if (!left_out_.empty())
    throw Error(ExitCode::check_failed,
                "these nodes are down, and were left out: " + planner::text::enumerate(left_out_));
  print(streams_, is_dry_run() ? "The checks passed. Nothing was changed.\n" : "Done. All nodes are back.\n");
}

}  // namespace

void run_maintenance(Operation& operation, const MaintenanceWork& work, Streams& streams) {
  MaintenanceRun(operation, work, streams).run();
}

}  // namespace applying
}  // namespace cli
