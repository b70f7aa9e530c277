#include "planner/input/systems/tally.hpp"

#include <algorithm>

namespace planner::systems {

Tally tally_of(const std::vector<Member>& group, const std::function<bool(const Member&)>& counts) {
  constexpr int kMostTasks = 1000;  // A service with more tasks is counted like a global service.
  Tally tally;
  model::DataQuorum& quorum = tally.quorum;
  for (const Member& member : group) {
    const model::Service& service = *member.named->service;
    if (quorum.assumption.empty()) quorum.assumption = member.config.assumption;
    if (quorum.uncertainty.empty()) quorum.uncertainty = member.config.uncertainty;
    if (!counts(member)) continue;
    if (!service.is_global() && service.count() == 0) {
      ++tally.stopped;
      continue;
    }
    if (tally.empty()) quorum.where = service.where;
    quorum.services.push_back(service.name);
    if (service.is_global() || service.per_zone || service.replicas.how() == model::Given::at_deploy ||
        service.count() > kMostTasks)
      tally.size_unknown = true;
    else
      tally.weights.insert(tally.weights.end(), static_cast<std::size_t>(service.count()), member.config.weight);
  }
  return tally;
}

Tally tally_of_voters(const std::vector<Member>& group) {
  Tally voters = tally_of(group, [](const Member& each) { return each.config.weight > 0; });
  int named = 0;
  for (const Member& member : group) {
    voters.listed = std::max(voters.listed, member.config.listed);
    named = std::max({named, member.config.listed, member.config.expected});
  }
  if (!voters.size_unknown) voters.quorum.unseen = std::max(0, named - voters.tasks() - voters.stopped);
  return voters;
}

}  // namespace planner::systems
