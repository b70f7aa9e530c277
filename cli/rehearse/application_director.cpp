// Runs a whole rehearsal of the user's own application inside the sandbox: loads the images, forms the Swarm, deploys
// the stack, and runs drills until every service that matters has lost a task.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <exception>

#include "cli/console/error.hpp"
#include "cli/rehearse/application_drill.hpp"
#include "cli/rehearse/application_watch.hpp"
#include "cli/rehearse/balancer.hpp"
#include "cli/rehearse/director.hpp"
#include "cli/rehearse/images.hpp"
#include "cli/rehearse/machine_root.hpp"
#include "cli/rehearse/timed_changes.hpp"
#include "planner/base/text/wording.hpp"

namespace cli::inline rehearse {
namespace {

using planner::drills::RehearsedApplication;

constexpr int kFirstRedirect = 300;

void start_nodes(RehearsalContext& context, const ApplicationFiles& files) {
  context.speaker.doing(0, "making the disks of the nodes");
  set_up_machines(context);
  files.disk.mount_in_sandbox(context.programs);
  furnish_disks(context.engines, context.plan);
  load_images(context, files.archives);
  const bool has_ipvs = kernel_has_ipvs(context.programs);
  if (!has_ipvs)
    context.speaker.note("This kernel has no IPVS, so iptables passed connections to the tasks in its place.");
  for (Engine& engine : context.engines) {
    engine.labels = context.plan.engines[engine.number].engine_labels;
    engine.with_balancer = !has_ipvs;
  }
  start_swarm(context);
}

void note_what_is_not_tried(const RehearsalContext& context, const ApplicationClients& clients,
                            const ApplicationWatch& watch) {
  std::vector<std::string> idle;
  for (const std::size_t service : watch.tasks.without_task())
    idle.push_back(context.plan.application->services[service].name);
  if (!idle.empty())
    context.speaker.note(fmt::format("No task of {} ran when the drills began.", planner::text::join(idle, " or ")));
  if (const RequestLog requests = clients.requests(); !requests.empty() && requests.back().number >= kFirstRedirect)
    context.speaker.note(
        fmt::format("The probe got the status {}. A proxy sends such a redirect even when the services "
                    "behind it are down, so choose a path that they answer.",
                    requests.back().number));
}

/// Without this check, a mistake in the commands would look like lost writes.
std::string why_writes_cannot_be_counted(ApplicationClients& clients) {
  clients.stop();
  const std::set<std::int64_t> acknowledged = planner::drills::acknowledged_until(clients.writes(), now());
  std::string failure;
  const std::optional<std::set<std::int64_t>> missing = clients.find_missing(acknowledged, failure);
  if (!missing) return fmt::format("--read never succeeded ({}).", failure);
  if (missing->empty()) return "";
  return fmt::format(
      "before any drill, --read lacks {} of the {} numbers that --write acknowledged, such as {}. --write must fail "
      "unless its number is stored, and --read must print each number on a line of its own. If both do, the tasks do "
      "not share their data.",
      missing->size(), acknowledged.size(), *missing->begin());
}

/// Returns why the drills cannot begin; empty if they can.
std::string wait_until_up(RehearsalContext& context, ApplicationClients& clients) {
  const RehearsedApplication& application = *context.plan.application;
  context.speaker.doing(1, "waiting until the application answers");
  clients.start(all_on(context));
  const ApplicationWatch watch = watch_start(context, clients);
  if (!watch.complete || !watch.answers) return why_not_up(context, clients, watch);
  note_what_is_not_tried(context, clients, watch);
  return application.write.empty() ? "" : why_writes_cannot_be_counted(clients);
}

/// Says which drill comes next: those that the user has named, or those that hit what no drill has hit.
class DrillOrder {
 public:
  explicit DrillOrder(RehearsalContext& context) : context_(context) {
    const std::vector<planner::drills::ApplicationService>& services = context.plan.application->services;
    const bool any_matters = std::ranges::any_of(services, &planner::drills::ApplicationService::to_hit);
    for (std::size_t service = 0; service < services.size(); ++service)
      if (services[service].to_hit || !any_matters) unhit_.insert(service);
  }

  bool is_done(std::size_t drills_run) const {
    return context_.plan.application->chooses_drills ? unhit_.empty() : drills_run == context_.plan.drills.size();
  }

  std::optional<std::size_t> next(std::size_t drills_run) {
    if (!context_.plan.application->chooses_drills) return drills_run;
    const std::optional<planner::drills::TaskCensus> census = take_census(context_, all_on(context_));
    if (!census) throw Error(ExitCode::machine, "no manager lists the tasks");
    const std::optional<std::size_t> chosen = planner::drills::next_drill(context_.plan, *census, unhit_);
    if (!chosen) return std::nullopt;
    for (const std::size_t service : services_on(*census, context_.plan.drills[*chosen].down)) unhit_.erase(service);
    context_.speaker.chosen(*chosen);
    return chosen;
  }

  /// The services that it was meant to hit and did not.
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

/// Each drill begins with an application that works, and with fresh writes that it could lose. Returns why it does not
/// work; empty if it does.
std::string prepare_next_drill(RunningApplication& running) {
  RehearsalContext& context = running.context;
  if (running.works && !context.plan.application->write.empty()) {
    running.clients.start(all_on(context));
    running.works = watch_application(context, running.clients, all_on(context), all_on(context)).answers;
  }
  return running.works ? "" : bring_back(running);
}

void run_drills(RunningApplication running) {
  RehearsalContext& context = running.context;
  DrillOrder order(context);
  for (std::size_t done = 0; !order.is_done(done); ++done) {
    if (const std::string why = done == 0 ? "" : prepare_next_drill(running); !why.empty()) {
      context.speaker.never_up(why);
      break;
    }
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
  if (const std::string why = deployed.refusal.empty() ? wait_until_up(context, clients) : deployed.refusal;
      !why.empty())
    return context.speaker.never_up(why);
  context.speaker.started(now() - start);
  run_drills({context, clients, deployed});
  if (context.between_zones) context.speaker.seen(context.between_zones->figures());
}

}  // namespace

void direct_application(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group,
                        const ApplicationFiles& files, bool keep, int messages) {
  const Speaker speaker{messages};
  RehearsalContext context{plan, programs, group, speaker, engines_off(plan)};
  try {
    rehearse_application(context, files);
  } catch (const std::exception& error) {
    speaker.trouble(error.what());
  }
  if (!keep) return;
  for (;;) pause();
}

}  // namespace cli::inline rehearse
