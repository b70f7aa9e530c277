#include "planner/operations/deploy/steady_watch.hpp"

#include <algorithm>
#include <vector>

namespace planner::deploy {

/// The scheduler needs a moment to use a node that has returned, so the state must last.
bool SteadyWatch::waits_only_for_nodes(const RunningService& service, double now) {
  const Tally tally = tally_of(service, model::is_run_once(service));
  if (tally.starting.empty() || !std::ranges::all_of(tally.starting, &Task::has_no_suitable_node)) {
    stranded_since_.erase(service.name);
    return false;
  }
  return now >= stranded_since_.try_emplace(service.name, now).first->second + kShortWatch;
}

Progress SteadyWatch::judge(Swarm swarm, const std::set<std::string>& services, const std::set<std::string>& hosts,
                            double now) {
  if (!watch_) watch_.emplace(swarm, now, patience_);
  const auto is_lost = [&](const Task& task) {
    const Node* node = swarm.find_node(task.node);
    return task.is_live() && node != nullptr && !hosts.contains(node->hostname) && !task.is_pending();
  };
  std::vector<ServiceChange> unchanged;
  for (RunningService& service : swarm.services) {
    if (!services.contains(service.name)) continue;
    std::erase_if(service.tasks, is_lost);
    unchanged.push_back({.requested = &service, .running = &service, .target = service});
    unchanged.back().is_left_down = waits_only_for_nodes(service, now);
  }
  std::vector<const ServiceChange*> judged;
  for (const ServiceChange& change : unchanged) judged.push_back(&change);
  return watch_->judge(judged, swarm, now, longest_watch_);
}

}  // namespace planner::deploy
