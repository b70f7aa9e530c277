// What the runbook says about managers that never return, followed as RUNBOOK.md prints it. One survivor forces a new
// cluster, and new machines replace the dead.
#include <algorithm>
#include <utility>

#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/drill.hpp"
#include "cli/rehearse/follower.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/placeholder_image.hpp"
#include "cli/rehearse/services.hpp"
#include "planner/base/docker/membership.hpp"
#include "planner/output/runbook/runbook_headings.hpp"

namespace cli::inline rehearse {
namespace {

using planner::drills::EngineIndex;
using planner::runbook::RunbookStep;
using Steps = std::span<const RunbookStep>;

// Seconds.
constexpr double kRejoin = 300;
constexpr double kWhole = 240;
constexpr double kAfterRestart = 60;  // the runbook's minute

struct Recovery {
  RehearsalContext& context;
  const planner::drills::Drill& drill;
  planner::drills::DrillSeen& seen;
  Follower follower{context};

  bool follow(Steps steps);
  bool works(EngineIndex engine);
  bool mend_manager(EngineIndex engine);
  bool all_work(const std::vector<EngineIndex>& managers);
  bool take_over(double start);
  bool promote();
  bool demote(Steps steps);
  void replace_machines();
  bool welcome_new_hosts();
  bool begin_anew(double start);
  bool replace_dead(double start);
};

bool Recovery::follow(Steps steps) {
  if (follower.follow(steps)) return true;
  seen.trouble = follower.trouble;
  return false;
}

/// Returns how many steps come before the first with such a command.
std::size_t steps_before(Steps steps, std::string_view command) {
  const auto found = std::ranges::find_if(steps, [&](const RunbookStep& step) {
    return std::ranges::any_of(step.commands, [&](const std::string& each) { return each.find(command) != each.npos; });
  });
  return static_cast<std::size_t>(found - steps.begin());
}

bool Recovery::works(EngineIndex engine) {
  const Outcome info =
      ask(context.programs, context.at(engine), {"info", "--format", std::string(planner::docker::kMembershipFormat)});
  return info.ok() && info.out == std::string(planner::docker::kWorkingManager) + "\n";
}

bool Recovery::mend_manager(EngineIndex engine) {
  follower.values["HOST"] = {context.at(engine).address};
  follower.values["NAME"] = {context.at(engine).name};
  const std::vector<RunbookStep> steps = steps_of(context, planner::runbook::kFixManager);
  for (const RunbookStep& step : steps) {
    const int cures = follower.cures;
    if (!follow({&step, 1})) return false;
    if (follower.cures > cures && wait_until(kAfterRestart, [&] { return works(engine); })) return true;
  }
  ++seen.joined_anew;
  return wait_until(kRejoin, [&] { return works(engine); });
}

bool Recovery::all_work(const std::vector<EngineIndex>& managers) {
  return std::ranges::all_of(managers, [&](EngineIndex manager) {
    return wait_until(kAfterRestart, [&] { return works(manager); }) || mend_manager(manager);
  });
}

/// The section for this loss; the one for any loss if it has none.
bool Recovery::take_over(double start) {
  std::vector<EngineIndex> others = drill.sides.front().managers;
  std::erase(others, drill.survivor);
  follower.values = {{"HOST", {context.at(drill.survivor).address}}, {"OTHER", {}}, {"NODE", {}}};
  for (const EngineIndex other : others) follower.values["OTHER"].push_back(context.at(other).address);
  for (const EngineIndex dead : drill.down) follower.values["NODE"].push_back(context.at(dead).name);
  std::vector<RunbookStep> steps;
  if (drill.names.size() == 1) steps = steps_of(context, planner::runbook::heading_of_loss(drill.names.front()));
  if (steps.empty()) steps = steps_of(context, planner::runbook::kAnyLoss);
  const std::size_t forced = std::min(steps_before(steps, "--force-new-cluster") + 1, steps.size());
  if (!follow(Steps(steps).first(forced))) return false;
  seen.forced = now() - start;
  follower.values["LEADER"] = {context.at(drill.survivor).address};
  if (!follow(Steps(steps).subspan(forced)) || !all_work(others)) return false;
  seen.rejoined = now() - start;
  return true;
}

bool Recovery::promote() {
  const std::vector<RunbookStep> steps = steps_of(context, planner::runbook::kReplaceDead);
  return std::ranges::all_of(drill.promoted, [&](EngineIndex worker) {
    follower.values["HOST"] = {context.at(worker).address};
    follower.values["NAME"] = {context.at(worker).name};
    return follow(steps) && all_work({worker});
  });
}

bool Recovery::demote(Steps steps) {
  return std::ranges::all_of(drill.promoted, [&](EngineIndex worker) {
    follower.values["HOST"] = {context.at(worker).address};
    follower.values["NAME"] = {context.at(worker).name};
    return follow(steps);
  });
}

/// Boots new machines with the same names and addresses and empty disks.
void Recovery::replace_machines() {
  for (const EngineIndex dead : drill.down) {
    wipe(context.at(dead));
    plug(context.programs, machine_of(dead), true);
    boot(context.at(dead), context.programs, context.group);
  }
  wait_for_engines(context);
  if (!context.plan.stack.empty()) import_placeholder(context);
}

bool Recovery::welcome_new_hosts() {
  const std::vector<RunbookStep> steps = steps_of(context, planner::runbook::kNewHosts);
  const std::size_t joined = steps_before(steps, "./bootstrap.sh");
  if (!demote(Steps(steps).first(joined))) return false;
  replace_machines();
  return follow(Steps(steps).subspan(joined)) && wait_until_whole(context, kWhole);
}

/// Nobody can take over an autolocked Swarm: all leave, and bootstrap.sh makes a new one with the new machines.
bool Recovery::begin_anew(double start) {
  const std::vector<RunbookStep> steps = steps_of(context, planner::runbook::kLockedLoss);
  const std::size_t made = steps_before(steps, "./bootstrap.sh");
  follower.values["HOST"] = {};
  for (const EngineIndex engine : all_on(context)) follower.values["HOST"].push_back(context.at(engine).address);
  if (!follow(Steps(steps).first(made))) return false;
  replace_machines();
  follower.values["HOST"] = {context.at(drill.survivor).address};
  if (!follow(Steps(steps).subspan(made))) return false;
  seen.forced = seen.rejoined = now() - start;
  return wait_until_whole(context, kWhole) && (context.plan.stack.empty() || deploy_stack(context).empty());
}

/// Of a loss that keeps the quorum: the dead managers are removed, and workers are promoted.
bool Recovery::replace_dead(double start) {
  const std::vector<RunbookStep> found = steps_of(context, planner::runbook::kNothingToSpare);
  const Steps steps(found);
  const std::size_t replaced = steps_before(steps, "docker ps"), back = steps_before(steps, "demote NAME"),
                    joined = steps_before(steps, "./bootstrap.sh");
  follower.values = {{"LEADER", {context.at(drill.survivor).address}}, {"DEAD", {}}, {"NODE", {}}};
  for (const EngineIndex dead : drill.down) {
    follower.values["NODE"].push_back(context.at(dead).name);
    if (context.plan.engines[dead].role == planner::model::Role::manager)
      follower.values["DEAD"].push_back(context.at(dead).name);
  }
  if (!follow(steps.first(replaced))) return false;
  seen.forced = seen.rejoined = now() - start;
  for (const EngineIndex worker : drill.promoted) {
    follower.values["HOST"] = {context.at(worker).address};
    follower.values["NAME"] = {context.at(worker).name};
    if (!follow(steps.subspan(replaced, back - replaced)) || !all_work({worker})) return false;
  }
  if (!drill.promoted.empty()) seen.odd_again = now() - start;
  if (!demote(steps.subspan(back, joined - back))) return false;
  replace_machines();
  return follow(steps.subspan(joined)) && wait_until_whole(context, kWhole);
}

}  // namespace

void recover_for_good(RehearsalContext& context, const planner::drills::Drill& drill,
                      planner::drills::DrillSeen& seen) {
  const double start = now();
  Recovery recovery{context, drill, seen};
  bool well = false;
  if (drill.kept)
    well = recovery.replace_dead(start);
  else if (context.plan.autolock)
    well = recovery.begin_anew(start);
  else if (recovery.take_over(start) && recovery.promote()) {
    if (!drill.promoted.empty()) seen.odd_again = now() - start;
    well = recovery.welcome_new_hosts();
  }
  seen.restarted = recovery.follower.cures;
  if (well) seen.recovered = now() - start;
}

}  // namespace cli::inline rehearse
