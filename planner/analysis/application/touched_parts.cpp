// The nodes on which a task may restart, their room and the managers matter only once a member is lost. So a part is
// touched only through its members, its storage and the spots in doubt, unless its tasks may lack room from the start.
#include "planner/analysis/application/touched_parts.hpp"

#include <algorithm>
#include <numeric>

namespace planner::application {
namespace {

constexpr std::size_t kMostListedSpots = 16;

std::vector<const std::vector<SpotIndex>*> spots_that_touch(const Application& application, const Part& part) {
  std::vector<const std::vector<SpotIndex>*> lists;
  for (const Group& group : part.groups) {
    lists.insert(lists.end(), {&group.fixed, &group.servers});
    for (const Branch& branch : group.branches) lists.push_back(&application.sets[branch.spots]);
    if (group.room && group.room->at_deploy)
      lists.insert(lists.end(), {&application.sets[group.room->open], &application.sets[group.room->safe]});
  }
  if (part.unsure) lists.push_back(&application.sets[*part.unsure]);
  return lists;
}

/// The tasks that are seen are in the input, so listing them costs no more than reading it.
bool is_wide(const Application& application, const Part& part) {
  const auto is_large = [&](SetIndex set) { return application.sets[set].size() > kMostListedSpots; };
  const auto may_be_anywhere = [&](const Group& group) {
    return std::ranges::any_of(group.branches, is_large, &Branch::spots) ||
           (group.room && group.room->at_deploy && is_large(group.room->open));
  };
  return !part.checked() || !part.includes.empty() || std::ranges::any_of(part.groups, may_be_anywhere) ||
         (part.unsure && is_large(*part.unsure));
}

}  // namespace

void TouchedParts::add(const Application& application, const Part& part) {
  const std::size_t number = parts_++;
  on_spot_.resize(application.spots.size());
  if (is_wide(application, part)) {
    always_.push_back(number);
    return;
  }
  for (const std::vector<SpotIndex>* spots : spots_that_touch(application, part))
    for (const SpotIndex spot : *spots) on_spot_[spot].push_back(number);
}

std::vector<std::size_t> TouchedParts::by(const Loss& loss) const {
  if (loss.partition || !loss.places.empty() || parts_ == 0) {
    std::vector<std::size_t> all(parts_);
    std::iota(all.begin(), all.end(), 0);
    return all;
  }
  std::vector<std::size_t> touched = always_;
  std::vector<bool> known(parts_, false);
  for (const SpotRun& run : loss.without_tasks)
    for (SpotIndex spot = run.first; spot < run.end; ++spot)
      for (const std::size_t part : on_spot_[spot]) {
        if (!known[part]) touched.push_back(part);
        known[part] = true;
      }
  std::ranges::sort(touched);
  return touched;
}

}  // namespace planner::application
