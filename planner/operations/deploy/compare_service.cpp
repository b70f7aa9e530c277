// Decides whether a service is sent, and whether Swarm then replaces its tasks. The second follows
// github.com/moby/swarmkit manager/orchestrator/task.go, IsTaskDirty: a task stays if only its registry login differs
// from the service, or only its placement, but not if both do.
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "planner/base/docker/image_name.hpp"
#include "planner/operations/deploy/changes.hpp"
#include "planner/operations/deploy/task_tally.hpp"

namespace planner::deploy {
namespace {

const SpecPath kImageLabel{"Labels", "com.docker.stack.image"};

std::int64_t completions_of(const ServiceSpec& spec) {
  return number_at(*spec.comparable, "Mode/ReplicatedJob/TotalCompletions") +
         number_at(*spec.comparable, "Mode/Replicated/Replicas");
}

/// Gives `wanted` those settings of the running service that are not the files' to decide.
void keep_foreign_settings(Spec& wanted, const RequestedService& requested, const RunningService& running) {
  const auto keep = [&](const SpecPath& path) { set_at(wanted, path, at(*running.comparable, path)); };
  if (model::is_scheduled(requested)) {
    if (running.mode == "replicated") keep({"Mode"});
    keep({"Labels", "swarm.cronjob.scaledown"});
    return;
  }
  // How Swarm was made to run a job once is no reason to run it again.
  if (!model::is_run_once(requested) || !running.may_end()) return;
  for (const char* keys : {"TaskTemplate/RestartPolicy", "UpdateConfig", "RollbackConfig"}) keep(path_of(keys));
  keep({"Labels", std::string(model::kOnceLabel)});
  if (completions_of(requested) != completions_of(running)) return;
  keep({"Kind"});
  keep({"Mode"});
}

Spec with_image(const RequestedService& requested, const ImageChoice& image) {
  Spec spec = *requested.json;
  set_at(spec, kImagePath, image.image);
  set_at(spec, kPlatformsPath, *image.platforms);
  return spec;
}

/// `spec` is that of `requested` with its chosen image.
std::vector<Difference> differences_in(const Spec& spec, const RequestedService& requested,
                                       const RunningService& running, const Swarm& swarm) {
  Spec wanted = comparable_spec(spec, swarm.network_names);
  keep_foreign_settings(wanted, requested, running);
  // This label repeats the image as the file spells it, so it changes only with the image.
  set_at(wanted, kImageLabel, at(*running.comparable, kImageLabel));
  std::vector<Difference> differences = differences_of(*running.comparable, wanted);
  if (std::ranges::count(differences, "deploy.mode", &Difference::setting) > 0)
    std::erase_if(differences, [](const Difference& each) { return each.setting == "deploy.replicas"; });
  return differences;
}

class ServiceComparer {
 public:
  ServiceComparer(const RequestedService& requested, const Request& request, const Swarm& swarm, ImageChoice image)
      : requested_(requested), request_(request), swarm_(swarm) {
    change_.requested = &requested;
    change_.running = swarm.find_service(requested.name);
    change_.image = std::move(image);
    keep_image_without_login();
    wanted_ = with_image(requested, change_.image);
  }

  ServiceChange compare() {
    if (change_.running == nullptr) {
      create(change_.runs_once() ? Action::run : Action::create);
      return std::move(change_);
    }
    const RunningService& running = *change_.running;
    change_.target = running;
    tally_ = tally_of(running, change_.runs_once());
    find_differences();
    if (change_.runs_once())
      compare_job();
    else if (is_being_rolled_back())
      await_rollback();
    else
      compare_server();
    if (change_.image.has_newer_build)
      change_.remarks.push_back(fmt::format("{} has a new build, which `{}` deploys", shown_image(*requested_.image),
                                            command_for_new_build()));
    return std::move(change_);
  }

 private:
  /// A service that runs without a digest may have no stored login, so its nodes could not pull one.
  void keep_image_without_login() {
    const RunningService* running = change_.running;
    ImageChoice& image = change_.image;
    if (running == nullptr || change_.runs_once() || !image.needs_login || request_.with_registry_auth) return;
    const std::string& present = *running->image;
    if (present.find('@') != std::string::npos || !docker::is_build_of(present, *requested_.image)) return;
    if (present == image.image) return;
    image = {.image = present,
             .platforms = share(at(*running->json, kPlatformsPath)),
             .failure = "the nodes would be denied access without your login",
             .is_known = true};
  }

  std::string command_for_new_build() const {
    return request_.command + " " + (request_.spec ? requested_.name : "--resolve-image always");
  }

  void create(Action action) {
    change_.action = action;
    change_.target = service_spec_of(wanted_, swarm_.network_names);
    if (request_.with_registry_auth && !change_.image.rejects_login) change_.login = request_.login_for(requested_);
  }

  void find_differences() {
    differences_ = differences_in(wanted_, requested_, *change_.running, swarm_);
    for (const Difference& difference : differences_) {
      if (!change_.settings.empty() && change_.settings.back() == difference.setting) continue;
      change_.settings.push_back(difference.setting);
      if (difference.before->is_null()) change_.added.push_back(difference.setting);
      if (difference.after->is_null()) change_.removed.push_back(difference.setting);
    }
    if (!differences_.empty() && at(wanted_, kImageLabel) != at(*change_.running->json, kImageLabel))
      differences_.push_back({"image", kImageLabel});
  }

  /// Swarm counts the early end of a task as a failed update, and may then run the old version. So a job is not
  /// updated.
  void compare_job() {
    const bool is_named = request_.names.contains(requested_.name) || request_.names.contains(requested_.stack);
    const bool is_finished = has_finished(*change_.running, tally_);
    const bool has_failed = !is_finished && !tally_.is_at_work() && !tally_.failed.empty();
    if (differences_.empty() && !has_failed && !is_finished)
      change_.remarks.emplace_back("it has not finished, so the deploy waits for it");
    else if (!differences_.empty() || has_failed || is_named)
      create(Action::run);
    if (change_.action == Action::run && has_failed) change_.remarks.emplace_back("its last run failed");
    change_.restarts = change_.action == Action::run;
  }

  /// Swarm keeps no previous spec during its own rollback, but the tasks show which version has failed.
  bool is_being_rolled_back() const {
    if (change_.running->update_state != "rollback_started" || !differs(&Difference::is_in_task)) return false;
    Spec wanted = at(wanted_, "TaskTemplate");
    set_at(wanted, "ForceUpdate", at(*change_.running->json, "TaskTemplate/ForceUpdate"));
    const auto newest = std::ranges::find(change_.running->tasks, false, &Task::is_current);
    return newest != change_.running->tasks.end() &&
           comparable_task(*newest->json, swarm_.network_names) == comparable_task(wanted, swarm_.network_names);
  }

  /// If it got the same version again, Swarm would take the failing tasks for the right ones, and never roll back.
  void await_rollback() {
    change_.target = service_spec_of(wanted_, swarm_.network_names);
    change_.remarks.emplace_back("Swarm is rolling this version back, so the deploy only waits");
  }

  bool differs(bool (Difference::*part)() const) const { return std::ranges::any_of(differences_, part); }

  bool has_live_task(const std::function<bool(const Task&)>& holds) const {
    return std::ranges::any_of(change_.running->tasks, [&](const Task& task) { return task.is_live() && holds(task); });
  }

  bool has_task_of_other_placement() const {
    return has_live_task(
        [&](const Task& task) { return !task.has_current_placement || differs(&Difference::is_in_placement); });
  }

  bool has_task_to_replace() const {
    const bool replaces_all = differs(&Difference::is_in_task) || differs(&Difference::is_in_endpoint);
    const bool is_off = !requested_.is_global() && requested_.count() == 0;
    if (!is_off && (replaces_all || tally_.abandoned > 0))
      return true;  // An update also starts what Swarm has given up.
    const Nodes fitting = differs(&Difference::is_in_placement) ? fitting_nodes(swarm_, requested_) : Nodes();
    return has_live_task([&](const Task& task) {
      const bool must_leave =
          differs(&Difference::is_in_placement) && std::ranges::count(fitting, task.node, &Node::id) == 0;
      return replaces_all || must_leave || !task.is_current;
    });
  }

  void compare_server() {
    const RunningService& running = *change_.running;
    const bool resumes = running.is_paused() && !has_finished(running, tally_) && !model::is_scheduled(requested_);
    if (differences_.empty() && resumes) change_.remarks.emplace_back("its paused update continues");
    if (differences_.empty() && running.is_rolling()) change_.remarks.emplace_back("its update is in progress");
    if (!differences_.empty() || resumes) update();
    const bool is_at_rest = !running.is_rolling() && tally_.open() == 0 && tally_.finished + tally_.abandoned == 0;
    const bool may_renew =
        request_.may_change_services() && (change_.restarts || (is_at_rest && !has_task_of_other_placement()));
    if (request_.with_registry_auth && change_.image.accepts_login && may_renew)
      change_.login = request_.login_for(requested_);
    if (change_.is_sent()) keep_order_of_ports();
    // An earlier deploy may have renewed the login, which the tasks do not show.
    const bool may_have_older_login =
        running.previous && (request_.with_registry_auth || !request_.login_for(requested_).empty());
    if (!change_.restarts && may_have_older_login && differs(&Difference::is_in_placement) && !tally_.running.empty()) {
      change_.restarts = true;
      change_.remarks.emplace_back("it may restart, because its tasks may have an older registry login");
    }
  }

  /// Swarm replaces a task that has the ports of its service in another order.
  void keep_order_of_ports() {
    const Spec &ports = list_at(*change_.target.json, "EndpointSpec/Ports"), &of_tasks = *change_.running->task_ports;
    if (ports == of_tasks || !std::is_permutation(ports.begin(), ports.end(), of_tasks.begin(), of_tasks.end())) return;
    Spec json = *change_.target.json;
    set_at(json, "EndpointSpec/Ports", of_tasks);
    change_.target.json = share(std::move(json));
  }

  void update() {
    const RunningService& running = *change_.running;
    Spec json = live::with_differences(*running.json, wanted_, differences_);
    change_.action = Action::update;
    change_.restarts = has_task_to_replace();
    if (differs(&Difference::is_in_endpoint) && !differs(&Difference::is_in_task)) {
      for (const Task& task : running.tasks) change_.replaced.insert(task.id);
      // Swarm overlooks new ports in a task whose placement differs from that of its service.
      if (has_task_of_other_placement())
        set_at(json, "TaskTemplate/ForceUpdate", number_at(json, "TaskTemplate/ForceUpdate") + 1);
    }
    // With the replicas that its scheduler has left, a new version would run at once.
    const bool is_scheduled = model::is_scheduled(requested_);
    if (is_scheduled && (differs(&Difference::is_in_task) || differs(&Difference::is_in_endpoint)))
      set_at(json, "Mode", at(wanted_, "Mode"));
    change_.target = service_spec_of(std::move(json), swarm_.network_names);
  }

  const RequestedService& requested_;
  const Request& request_;
  const Swarm& swarm_;
  Spec wanted_;  // the requested spec with the chosen image
  ServiceChange change_;
  Tally tally_;
  std::vector<Difference> differences_;
};

}  // namespace

bool ServiceChange::runs_once() const {
  return requested != nullptr && model::is_run_once(*requested) && !model::is_scheduled(*requested);
}

bool ServiceChange::needs_new_task() const {
  if (running == nullptr || restarts) return true;
  const Tally tally = tally_of(*running, runs_once());
  if (tally.pending() != nullptr || target.count() > running->count()) return true;
  return tally.up() == 0 && tally.outdated.empty();
}

bool ServiceChange::changes(std::string_view setting) const {
  return std::ranges::any_of(settings, [&](const std::string& own) { return live::settings_overlap(own, setting); });
}

std::vector<Difference> differences_from_file(const RequestedService& requested, const RunningService& running,
                                              const Swarm& swarm) {
  return differences_in(with_image(requested, choose_image(requested, {}, swarm, {})), requested, running, swarm);
}

ServiceChange compare_service(const RequestedService& requested, const Request& request, const Swarm& swarm,
                              const Lookups& lookups) {
  return ServiceComparer(requested, request, swarm, choose_image(requested, request, swarm, lookups)).compare();
}

}  // namespace planner::deploy
