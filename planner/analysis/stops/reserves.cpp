#include "planner/analysis/stops/reserves.hpp"

#include <algorithm>
#include <utility>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/failure/promise.hpp"

namespace planner::stops {

capacity::Stopped without_tasks(const failure::Failure& failure) {
  capacity::Stopped stopped{failure.down, failure.down_pools, failure.places};
  for (const model::NodeIndex node : failure.drained.indices())
    if (failure.drained[node]) stopped.nodes[node] = true;
  for (const model::PoolIndex pool : failure.drained_pools.indices())
    if (failure.drained_pools[pool]) stopped.pools[pool] = true;
  return stopped;
}

Reserves::Reserves(const migration::Side& layout, const GuardedParts& parts, const failure::Failure& before)
    : cluster_(layout.cluster),
      parts_(parts),
      model_(capacity::model_capacity(cluster_, layout.stack).value_or(capacity::CapacityModel())),
      room_(cluster_.topology, model_),
      before_(without_tasks(before)),
      asks_room_(room_.fits(before_)) {
  if (!asks_room_) missed_.emplace_back("room for all tasks");
  for (const model::CapacityGoal& goal : cluster_.goals.capacity) {
    if (model_.services.empty()) break;
    if (asks_room_ && room_.fits_after(before_, goal))
      capacity_goals_.push_back(&goal);
    else
      missed_.push_back("capacity." + goal.level);
  }
  missed_.insert(missed_.end(), parts.missed().begin(), parts.missed().end());
  for (const GuardedParts::Alike& group : parts.groups()) {
    const application::Part& part = parts.application().parts[group.parts.front()];
    for (const model::SurvivalGoal& goal : cluster_.goals.survive)
      if (part.kind == application::PartKind::quorum && !part.basis.assumed)
        add_goal({&part, &goal, failure::name_of(goal)});
    for (const model::SurvivalGoal& goal : cluster_.goals.application)
      if (part.required) add_goal({&part, &goal, failure::application_goal_name(goal)});
  }
}

bool Reserves::is_met(const PartGoal& goal, const application::HostLoss& loss) const {
  return application::outcome_of_any(parts_.application(), cluster_.topology, *goal.part, goal.goal->losses, loss)
      .worst.promised();
}

void Reserves::add_goal(PartGoal goal) {
  const std::string words = goal.name + " for " + part_name(*goal.part);
  if (is_met(goal, parts_.before()))
    part_goals_.push_back(std::move(goal));
  else if (std::ranges::count(missed_, words) == 0)
    missed_.push_back(words);
}

std::vector<std::string> Reserves::missed_goals(const application::HostLoss& loss, const capacity::Stopped& stopped,
                                                bool first_only) {
  std::vector<std::string> names;
  const auto is_open = [&](const std::string& name) {
    return first_only ? names.empty() : std::ranges::count(names, name) == 0;
  };
  for (const model::CapacityGoal* goal : capacity_goals_)
    if (const std::string name = "capacity." + goal->level; is_open(name) && !room_.fits_after(stopped, *goal))
      names.push_back(name);
  for (const PartGoal& goal : part_goals_)
    if (is_open(goal.name) && !is_met(goal, loss)) names.push_back(goal.name);
  return names;
}

}  // namespace planner::stops
