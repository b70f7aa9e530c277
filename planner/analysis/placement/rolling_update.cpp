// Question: where are the tasks of a service after `docker service update --force`?
// Model: slots are updated in random order, `parallelism` at a time. Stop-first: the old task no longer counts, so the
// new one goes where the spread needs it. But the old task keeps its resources and ports until it has stopped, so the
// new one is scheduled while they are in use, and again when they are free. Start-first: the new task is placed while
// the old one counts and keeps its resources; the old one stops when the new one runs. No worker waits for that, so the
// next slots may be placed before it has stopped.
//
// Idea: a worker starts with a slot and takes the next one when the new task runs. A new task without a node blocks its
// worker for ever; with one worker, the update hangs.
//
// Example: zones a and b have two tasks each, c has just returned with none; one at a time. Slot 1 leaves a: c has the
// fewest tasks and gets it. Slot 2 leaves a: a and c now have 0 and 1, so a gets it back. Slot 3 leaves b … The result
// is 1/1/2 in some order.
//
// Cost: one or two runs of the scheduler for each slot. Source: swarmkit manager/orchestrator/update/updater.go.
// Workers that start together place their tasks together. Later each proceeds alone; here they stay in step.
#include <algorithm>
#include <utility>

#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/analysis/placement/scheduler.hpp"
#include "planner/base/text/index.hpp"

namespace planner::placement {
namespace {

struct Worker {
  int slot = 0;
  TaskIndex old{};
};

class Update {
 public:
  Update(State& state, ServiceIndex service, Order order)
      : state_(state), service_(service), start_first_(order == Order::own && spec().start_first) {
    for (const Slot& slot : own().slots) queue_.push_back(slot.number);
    state.random.shuffle(queue_);
    if (queue_.size() > 1) state.chose = true;
    const int parallelism = spec().parallelism;
    workers_ = parallelism <= 0 ? queue_.size() : at(parallelism);
  }

  void run() {
    for (std::size_t before = 0, now = 1; now != before || !late_.empty();) {
      before = open_ends();
      begin();
      schedule(state_);
      finish();
      schedule(state_);
      std::erase_if(busy_, [&](const Worker& worker) { return is_up(worker) && !old_runs(worker); });
      now = open_ends();
    }
  }

 private:
  ServiceState& own() { return state_.services[service_]; }
  const Service& spec() const { return state_.layout->services[service_]; }
  bool is_up(const Worker& worker) { return runs(state_.tasks[find_slot(own(), worker.slot)->task]); }
  bool old_runs(const Worker& worker) const { return runs(state_.tasks[worker.old]); }

  /// The remaining work; every step reduces it.
  std::size_t open_ends() {
    std::size_t ends = 3 * queue_.size();
    for (const Worker& worker : busy_) ends += is_up(worker) ? 1U : 2U;
    return ends;
  }

  /// Idle workers take the next slots.
  void begin() {
    while (busy_.size() < workers_ && !queue_.empty()) {
      Slot& slot = *find_slot(own(), queue_.back());
      queue_.pop_back();
      busy_.push_back({slot.number, slot.task});
      slot.restarts = 0;
      if (!start_first_ || !old_runs(busy_.back())) abandon(state_, slot.task);
      fill_slot(state_, service_, slot);
    }
  }

  /// Stops old tasks. With start-first, those whose successor runs; some only after the next slots, or the ones after
  /// those, were placed.
  void finish() {
    std::vector<TaskIndex> stopping, late;
    const auto stop_some_time = [&](TaskIndex old) { (state_.random.below(2) == 0 ? late : stopping).push_back(old); };
    for (const TaskIndex old : late_) stop_some_time(old);
    for (const Worker& worker : busy_) {
      const bool replaced = start_first_ && is_up(worker);
      if (replaced) {
        abandon(state_, worker.old);
        stop_some_time(worker.old);
      } else {
        stopping.push_back(worker.old);
      }
    }
    late_ = std::move(late);
    stop(state_, stopping);
  }

  State& state_;
  ServiceIndex service_;
  bool start_first_;
  std::vector<int> queue_;  // slots
  std::vector<Worker> busy_;
  std::vector<TaskIndex> late_;  // old tasks that are still stopping
  std::size_t workers_ = 1;
};

}  // namespace

void force_update(State& state, ServiceIndex service, Order order) {
  if (state.layout->services[service].global) return;
  ++state.services[service].version;
  Update(state, service, order).run();
}

}  // namespace planner::placement
