// This file runs a whole rehearsal of the user's own application inside the sandbox: loads the images, forms the Swarm,
// deploys the stack, and runs drills until every service that matters has lost a task.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <exception>

#include "cli/rehearse/application_drill.hpp"
#include "cli/rehearse/application_watch.hpp"
#include "cli/rehearse/balancer.hpp"
#include "cli/rehearse/director.hpp"
#include "cli/rehearse/images.hpp"
#include "cli/rehearse/load_gauge.hpp"
#include "cli/rehearse/machine_root.hpp"
#include "cli/rehearse/timed_changes.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/drill_choice.hpp"
#include "planner/commands/drills/rehearsed_tasks.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::drills::RehearsedApplication;

void start_nodes(RehearsalContext& context, const ApplicationFiles& files) {
  context.speaker.doing(0, "making the disks of the nodes");
  set_up_machines(context);
  files.disk.mount_in_sandbox(context.programs);
  create_node_disks(context.engines, context.plan);
  load_images(context, files.archives);
  const bool has_ipvs = kernel_has_ipvs(context.programs);
  if (!has_ipvs)
    context.speaker.note("This kernel has no IPVS, so iptables passed connections to the tasks in its place.");
  for (Engine& engine : context.engines) {
    engine.labels = context.plan.engines[engine.number].engine_labels;
    engine.has_ipvs = has_ipvs;
  }
  start_swarm(context);
}

void note_what_is_not_tried(const RehearsalContext& context, const ApplicationClients& clients,
                            const ApplicationWatch& watch) {
  std::vector<std::string> idle;
  for (const std::size_t service : watch.without_task) idle.push_back(context.plan.application->services[service].name);
  if (!idle.empty())
    context.speaker.note(fmt::format("No task of {} ran when the drills began.", planner::text::join(idle, " or ")));
  std::vector<std::string> optional;
  for (const planner::drills::ApplicationService& service : context.plan.application->services)
    if (!service.is_drill_target) optional.push_back(service.name);
  if (!optional.empty() && context.plan.application->chooses_drills)
    context.speaker.note(fmt::format("The report does not require {}, so no drill was chosen for {}.",
                                     planner::text::enumerate(optional), optional.size() == 1 ? "it" : "them"));
  if (planner::drills::is_redirected(clients.requests()))
    context.speaker.note(
        "The probe got a redirect. A proxy sends one even when the services behind it are down, so ask for a path that "
        "they answer. --probe 443/PATH uses HTTPS.");
}

/// Without this check, a mistake in the commands would look like lost writes.
std::string why_writes_cannot_be_counted(ApplicationClients& clients) {
  clients.stop();
  const std::set<std::int64_t> acknowledged = planner::drills::acknowledged_until(clients.writes(), now());
  const ReadNumbers read = clients.find_missing(acknowledged);
  if (!read.missing)
    return fmt::format(
        "--read never succeeded ({}). It must print each stored number on a line of its own, and --write must fail "
        "unless its number is stored.",
        read.failure);
  if (read.missing->empty()) return "";
  return fmt::format(
      "before any drill, --read lacks {} of the {} numbers that --write acknowledged, such as {}. --write must fail "
      "unless its number is stored, and --read must print each number on a line of its own. If both do, the tasks do "
      "not share their data.\n--read printed{}",
      read.missing->size(), acknowledged.size(), *read.missing->begin(),
      read.printed.empty() ? " nothing." : ": " + read.printed);
}

/// Returns false after it has said why the drills cannot begin.
bool comes_up(RehearsalContext& context, ApplicationClients& clients) {
  context.speaker.doing(1, "waiting until the application answers");
  clients.start(all_on(context));
  const ApplicationWatch watch = watch_start(context, clients);
  if (!watch.complete || !watch.answers) {
    say_why_not_up(context, clients, watch);
    return false;
  }
  note_what_is_not_tried(context, clients, watch);
  const std::string why = context.plan.application->write.empty() ? "" : why_writes_cannot_be_counted(clients);
  if (!why.empty()) context.speaker.cannot_count(why);
  return why.empty();
}

/// DrillOrder picks the next drill. It follows the user's list, or else chooses drills that hit the services not yet
/// hit.
class DrillOrder {
 public:
  explicit DrillOrder(RehearsalContext& context) : context_(context) {
    const std::vector<planner::drills::ApplicationService>& services = context.plan.application->services;
    const bool any_matters = std::ranges::any_of(services, &planner::drills::ApplicationService::is_drill_target);
    for (std::size_t service = 0; service < services.size(); ++service)
      if (services[service].is_drill_target || !any_matters) unhit_.insert(service);
  }

  bool is_done(std::size_t drills_run) const {
    return context_.plan.application->chooses_drills ? unhit_.empty() : drills_run == context_.plan.drills.size();
  }

  std::optional<std::size_t> next(std::size_t drills_run) {
    if (!context_.plan.application->chooses_drills) return drills_run;
    const planner::live::Swarm swarm = await_tasks(context_);
    const std::optional<std::size_t> chosen = planner::drills::next_drill(context_.plan, swarm, unhit_);
    if (!chosen) return std::nullopt;
    for (const std::size_t service : services_on(context_.plan, swarm, context_.plan.drills[*chosen].down))
      unhit_.erase(service);
    context_.speaker.chosen(*chosen);
    return chosen;
  }

  /// Returns the services that should have lost a task in some drill, but have not.
  std::vector<std::string> unhit() const {
    const RehearsedApplication& application = *context_.plan.application;
    std::vector<std::string> names;
    for (const std::size_t service : unhit_) names.push_back(application.services[service].name);
    return application.chooses_drills ? names : std::vector<std::string>();
  }

 private:
  RehearsalContext& context_;
  std::set<std::size_t> unhit_;
};

/// Rebalances the tasks, because the report's guarantees assume that they are spread. Swarm places new tasks evenly,
/// but moves none back to a node that has returned. Returns false if an unbalanced service has data, which scaling
/// could break.
bool spread_tasks_again(RunningApplication& running, const planner::live::Swarm& at_first) {
  RehearsalContext& context = running.context;
  for (const std::size_t index : planner::drills::bunched_services(context.plan, at_first, await_tasks(context))) {
    const planner::drills::ApplicationService& service = context.plan.application->services[index];
    const planner::live::RunningService* first = at_first.find_service(service.deployed);
    const int replicas = first == nullptr || first->is_global() || first->is_job() ? 0 : first->count();
    if (replicas < 2) continue;
    if (service.may_hold_writes) return false;
    context.speaker.doing(fmt::format("spreading the tasks of {} again", service.name));
    scale_service(context, service.deployed, 1);
    wait_until(kAnswerOfManager,
               [&] { return tasks_on(context.plan, await_tasks(context), index, all_on(context)) <= 1; });
    scale_service(context, service.deployed, replicas);
  }
  return true;
}

/// Each drill begins with a working application, and with fresh writes that could be lost. If the application does not
/// work, reports why and returns false.
bool prepare_next_drill(RunningApplication& running, const planner::live::Swarm& at_first, std::size_t drills_run) {
  RehearsalContext& context = running.context;
  if (running.works && spread_tasks_again(running, at_first)) {
    running.clients.start(all_on(context));
    const ApplicationWatch watch = watch_application(context, running.clients, all_on(context), all_on(context));
    if (watch.answers && watch.complete) return true;
  }
  context.speaker.doing("deploying the stack again, with empty disks");
  context.speaker.note(fmt::format(
      "Drill {} did not leave the application as it was, so it was deployed again with empty disks.", drills_run));
  running.clients.stop();
  running.stored.clear();
  deploy_again(context, running.deployed);
  running.clients.start(all_on(context));
  const ApplicationWatch watch = watch_start(context, running.clients);
  running.works = watch.answers && watch.complete;
  if (!running.works) say_why_not_up(context, running.clients, watch);
  return running.works;
}

void run_drills(RunningApplication running) {
  RehearsalContext& context = running.context;
  DrillOrder order(context);
  const planner::live::Swarm at_first = await_tasks(context);
  for (std::size_t done = 0; !order.is_done(done); ++done) {
    if (done > 0 && !prepare_next_drill(running, at_first, done)) break;
    const std::optional<std::size_t> next = order.next(done);
    if (!next) break;
    context.speaker.seen(run_application_drill(running, context.plan.drills[*next], static_cast<int>(done)));
  }
  if (const std::vector<std::string> unhit = order.unhit(); !unhit.empty())
    context.speaker.note(fmt::format("No drill took a task of {}.", planner::text::join(unhit, " or ")));
}

void rehearse_application(RehearsalContext& context, const ApplicationFiles& files) {
  const double start = now();
  start_nodes(context, files);
  if (context.plan.distances) context.speaker.seen(time_changes(context));
  context.speaker.doing(1, "deploying the stack");
  const DeployedApplication deployed = deploy_application(context);
  ApplicationClients clients(context);
  if (!deployed.refusal.empty()) return context.speaker.never_up(deployed.refusal);
  if (!comes_up(context, clients)) return;
  context.speaker.started(now() - start);
  run_drills({context, clients, deployed});
  if (context.between_zones) context.speaker.seen(context.between_zones->figures());
}

}  // namespace

void direct_application(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group,
                        const ApplicationFiles& files, bool keep, int messages) {
  const Speaker speaker{messages};
  RehearsalContext context{plan, programs, group, speaker, engines_off(plan)};
  const double start = now();
  start_load_gauge();
  try {
    rehearse_application(context, files);
  } catch (const std::exception& error) {
    const bool may_be_time_limit = now() > start + kAnswerOfManager;
    if (may_be_time_limit && machine_was_busy(now() - kAnswerOfManager, now()))
      speaker.too_busy(error.what());
    else
      speaker.trouble(error.what());
  }
  if (!keep) return;
  for (;;) pause();
}

}  // namespace rehearse
}  // namespace cli
