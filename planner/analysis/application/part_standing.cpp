#include "planner/analysis/application/part_standing.hpp"

#include <algorithm>

namespace planner::application {

DataLost PartStanding::lost_with(const std::string& level) const {
  const auto found = data_lost.find(level);
  return found == data_lost.end() ? DataLost::none : found->second;
}

bool is_repaired(const PartStanding& before, const PartStanding& after) {
  if (before.data_place != DataPlace::volume && after.data_place == DataPlace::volume) return true;
  return std::ranges::any_of(after.states, [&](const auto& now) {
    const auto earlier = before.states.find(now.first);
    return earlier != before.states.end() && now.second < earlier->second;
  });
}

std::vector<StandingChange> changes_of(const PartStanding& before, const PartStanding& after, bool repaired) {
  using Field = StandingChange::Field;
  if (before.runs != after.runs) return {{Field::runs, before.runs}};
  std::vector<StandingChange> changes;
  if (after.missing > before.missing || (before.checked && !after.checked)) changes.push_back({Field::missing, true});
  for (const auto& [loss, state] : after.states) {
    const auto earlier = before.states.find(loss);
    if (earlier == before.states.end()) continue;
    // The same kind of loss could stop the part before. A pin only makes it known which loss does.
    const bool only_pinned = earlier->second == State::may_stop && repaired;
    if (state != earlier->second) changes.push_back({Field::state, state > earlier->second && !only_pinned, loss});
    if (before.checked && after.checked && before.lost_with(loss) != after.lost_with(loss))
      changes.push_back({Field::data_lost, after.lost_with(loss) > before.lost_with(loss), loss});
  }
  if (before.has_data && after.has_data && before.data_place != after.data_place)
    changes.push_back({Field::data_place, after.data_place > before.data_place});
  return changes;
}

}  // namespace planner::application
