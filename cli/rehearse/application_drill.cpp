#include "cli/rehearse/application_drill.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "cli/rehearse/application_watch.hpp"
#include "cli/rehearse/drill.hpp"
#include "cli/rehearse/forced_update.hpp"
#include "cli/rehearse/load_gauge.hpp"
#include "planner/commands/drills/application_verdict.hpp"
#include "planner/commands/drills/drill_choice.hpp"
#include "planner/commands/drills/rehearsed_tasks.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::drills::ApplicationSeen;
using planner::drills::ApplicationService;
using planner::drills::Drill;
using planner::drills::EngineIndex;
using planner::live::Swarm;
using Numbers = std::set<std::int64_t>;

// The times are in seconds.
constexpr double kFirstRequests = 15;
constexpr double kShortestLoss = 15;  // Requests that hang must have time to fail.

/// A poor link is repaired before the application is watched. Requests fail intermittently on such a link, so the
/// application counts as stopped only if it answered none in the second half of the time until the repair.
planner::drills::ClientSeen client_seen(const RequestLog& log, double lost_at, std::optional<double> repaired_at) {
  planner::drills::ClientSeen seen = planner::drills::client_seen(log, lost_at, now());
  seen.fails_at_end = !planner::drills::is_steady(log, now());
  if (!repaired_at) return seen;
  const planner::drills::ClientSeen late =
      planner::drills::client_seen(log, (lost_at + *repaired_at) / 2, *repaired_at - 1);
  seen.fails_at_end = seen.fails_at_end || late.failed == late.sent;
  return seen;
}

bool was_busy_in_pause(const RequestLog& log, double lost_at) {
  const planner::drills::Gap gap = planner::drills::longest_gap_in(log, lost_at, now());
  const ApplicationSeen alone{.requests = planner::drills::client_seen(log, lost_at, now())};
  return planner::drills::state_seen(alone) != planner::application::State::works && machine_was_busy(gap.from, gap.to);
}

class ApplicationDrill {
 public:
  ApplicationDrill(RunningApplication& running, const Drill& drill, int number)
      : running_(running), drill_(drill), number_(number) {}

  planner::drills::DrillSeen run();

 private:
  void doing(const std::string& what) const { context_.speaker.doing(2 + number_, drill_.title + ": " + what); }
  void begin();
  void update();
  bool was_busy_since(double lost_at) const;
  void watch_loss(double lost_at);
  void find_moved_data(const Swarm& after, const std::vector<EngineIndex>& engines);
  void compare_tasks(const Swarm& after);
  bool restart_for_reading();
  void watch_return();
  void add_acknowledged(double lost_at);
  bool count_writes();

  RunningApplication& running_;
  const Drill& drill_;
  int number_;
  RehearsalContext& context_ = running_.context;
  ApplicationClients& clients_ = running_.clients;
  const planner::drills::RehearsedApplication& application_ = *context_.plan.application;
  const std::vector<EngineIndex> left_ = planner::drills::engines_left(drill_), all_engines_ = all_on(context_);

  Swarm before_;
  ApplicationSeen seen_;
  Numbers acknowledged_, before_loss_;
  std::optional<Numbers> lost_;
  std::string read_failure_;
};

void ApplicationDrill::add_acknowledged(double lost_at) {
  const RequestLog writes = clients_.writes();
  acknowledged_.merge(planner::drills::acknowledged_until(writes, now()));
  before_loss_.merge(planner::drills::acknowledged_until(writes, lost_at));
}

/// A write that was missing once stays lost, even if the old data comes back with its node. Returns whether --read
/// succeeded.
bool ApplicationDrill::count_writes() {
  doing("reading the stored numbers");
  ReadNumbers read = clients_.find_missing(acknowledged_);
  if (!read.missing) {
    read_failure_ = std::move(read.failure);
    return false;
  }
  if (!lost_) lost_.emplace();
  lost_->merge(*read.missing);
  return true;
}

void ApplicationDrill::begin() {
  before_ = await_tasks(context_);
  acknowledged_ = before_loss_ = std::exchange(running_.stored, {});
  clients_.stop();
  add_acknowledged(now());
  clients_.start(left_);
  const auto has_answer = [](const RequestLog& log) {
    return std::ranges::any_of(log, &planner::drills::LoggedRequest::answered);
  };
  wait_until(kFirstRequests, [&] {
    return (!application_.probe || has_answer(clients_.requests())) &&
           (application_.write.empty() || has_answer(clients_.writes()));
  });
}

void ApplicationDrill::update() {
  doing("waiting until the update has ended");
  const ApplicationService& service =
      *std::ranges::find(application_.services, drill_.names.front(), &ApplicationService::name);
  const ForcedUpdate update = force_update(context_, service);
  seen_.update_failure = update.failure;
  seen_.hit = {{service.name}};
  if (service.needed && update.had_no_task) seen_.interrupted = {service.name};
}

void ApplicationDrill::find_moved_data(const Swarm& after, const std::vector<EngineIndex>& engines) {
  const std::set<std::size_t> running = services_on(context_.plan, after, engines);
  std::set<std::size_t> stayed;
  for (const EngineIndex engine : engines)
    std::ranges::set_intersection(services_on(context_.plan, before_, {engine}),
                                  services_on(context_.plan, after, {engine}), std::inserter(stayed, stayed.end()));
  for (const std::size_t index : services_on(context_.plan, before_, all_engines_)) {
    const ApplicationService& service = application_.services[index];
    const bool has_moved = running.contains(index) && !stayed.contains(index);
    if (has_moved && service.is_drill_target && service.has_local_data) seen_.moved_data.push_back(service.name);
  }
}

void ApplicationDrill::compare_tasks(const Swarm& after) {
  const std::set<std::size_t> kept = services_on(context_.plan, before_, left_),
                              running = services_on(context_.plan, after, left_);
  const std::vector<EngineIndex> lost = planner::drills::engines_lost(context_.plan, drill_);
  for (const std::size_t index : services_on(context_.plan, before_, lost)) {
    const ApplicationService& service = application_.services[index];
    seen_.hit.push_back({service.name, tasks_on(context_.plan, before_, index, lost),
                         tasks_on(context_.plan, before_, index, all_engines_)});
    if (service.needed && !kept.contains(index)) seen_.interrupted.push_back(service.name);
  }
  find_moved_data(after, left_);
  for (const std::size_t index : services_on(context_.plan, before_, all_engines_))
    if (application_.services[index].needed && !running.contains(index))
      seen_.without_task.push_back(application_.services[index].name);
}

bool ApplicationDrill::was_busy_since(double lost_at) const {
  return machine_was_busy(lost_at, now()) || was_busy_in_pause(clients_.requests(), lost_at) ||
         was_busy_in_pause(clients_.writes(), lost_at);
}

void ApplicationDrill::watch_loss(double lost_at) {
  const std::optional<double> repaired_at = drill_.link ? std::optional(now()) : std::nullopt;
  if (drill_.kind == planner::drills::DrillKind::update) update();
  doing("waiting until the application answers");
  bool fails_anyway = false;
  if (drill_.kept) {
    const auto side = std::ranges::find(drill_.sides, true, &planner::drills::DrillSide::kept);
    const ApplicationWatch watch = watch_application(context_, clients_, left_, side->engines);
    compare_tasks(watch.swarm);
    fails_anyway = watch.fails_on_any_machine;
    seen_.machine_busy = watch.too_busy;
    if (const std::optional<double> started = watch.all_started;
        started && !seen_.interrupted.empty() && drill_.application->promised())
      seen_.restarted_s = *started - lost_at;
  } else {
    compare_tasks(before_);  // Without a quorum, Swarm neither lists tasks nor starts any.
    if (application_.has_clients()) pause_for(std::max(0.0, lost_at + kShortestLoss - now()));
    wait_until(seen_.without_task.empty() ? application_.wait_s : 0, [&] { return clients_.are_steady(); });
  }
  clients_.stop();
  if (!fails_anyway && was_busy_since(lost_at)) seen_.machine_busy = true;
  if (application_.probe) seen_.requests = client_seen(clients_.requests(), lost_at, repaired_at);
  seen_.redirected = planner::drills::is_redirected(clients_.requests());
  if (application_.write.empty()) return;
  seen_.writer = client_seen(clients_.writes(), lost_at, repaired_at);
  add_acknowledged(lost_at);
  // While a store waits for its node, its numbers are unreadable but not lost.
  if (!seen_.writer->fails_at_end) count_writes();
}

/// Restarts the stateless services, because a program that does not reconnect hides the stored numbers. Jobs may change
/// the numbers, so jobs run again only if a store has started without its data and may lack its tables. Returns whether
/// the numbers can be read now.
bool ApplicationDrill::restart_for_reading() {
  doing("restarting the services that have no data");
  std::vector<std::string> names;
  for (const ApplicationService& service : application_.services)
    if (!service.may_hold_writes && (!service.is_job || !seen_.moved_data.empty())) names.push_back(service.deployed);
  recreate_services(context_, running_.deployed, names);
  clients_.start(all_engines_);
  const ApplicationWatch watch = watch_application(context_, clients_, all_engines_, all_engines_);
  clients_.stop();
  return watch.is_up || (watch.complete && !seen_.moved_data.empty());
}

void ApplicationDrill::watch_return() {
  doing("waiting until the application answers with all nodes");
  clients_.start(all_engines_);
  const ApplicationWatch watch = watch_application(context_, clients_, all_engines_, all_engines_);
  seen_.came_back = running_.works = watch.is_up;
  // The load now does not excuse an earlier stop.
  if (watch.too_busy && planner::drills::state_seen(seen_) != planner::application::State::stops)
    seen_.machine_busy = true;
  if (seen_.moved_data.empty()) find_moved_data(watch.swarm, all_engines_);
  if (application_.write.empty()) return;
  clients_.stop();
  add_acknowledged(0);
  const bool can_be_read = running_.works || ((!lost_ || lost_->empty()) && restart_for_reading());
  const bool was_read = can_be_read && count_writes();
  seen_.writes = {.acknowledged = static_cast<int>(acknowledged_.size()), .read_failure = read_failure_};
  if (!lost_ || (lost_->empty() && !was_read)) return;  // An earlier read says nothing about the time since.
  if (was_read)
    std::ranges::set_difference(acknowledged_, *lost_, std::inserter(running_.stored, running_.stored.end()));
  seen_.writes->lost = static_cast<int>(lost_->size());
  seen_.writes->all_earlier_lost = !before_loss_.empty() && std::ranges::includes(*lost_, before_loss_);
}

planner::drills::DrillSeen ApplicationDrill::run() {
  begin();
  planner::drills::DrillSeen seen = run_drill(context_, drill_, number_, [&](double lost_at) { watch_loss(lost_at); });
  watch_return();
  seen.application = std::move(seen_);
  return seen;
}

}  // namespace

planner::drills::DrillSeen run_application_drill(RunningApplication& running, const Drill& drill, int number) {
  return ApplicationDrill(running, drill, number).run();
}

}  // namespace rehearse
}  // namespace cli
