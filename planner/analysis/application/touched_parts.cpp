// The nodes on which a task may restart, their capacity and the managers matter only once a member is lost. So a loss
// affects a part only through its members, its storage and PartUncertainties::unsure, unless its tasks may lack
// capacity from the start.
#include "planner/analysis/application/touched_parts.hpp"

#include <algorithm>
#include <numeric>

namespace planner::application {
namespace {

constexpr std::size_t kMostListedHosts = 16;

std::vector<const std::vector<HostIndex>*> hosts_that_touch(const Application& application, const Part& part) {
  std::vector<const std::vector<HostIndex>*> lists;
  for (const Group& group : part.members.groups) {
    lists.insert(lists.end(), {&group.fixed, &group.servers});
    for (const Branch& branch : group.branches) lists.push_back(&application.sets[branch.hosts]);
    if (group.free_capacity && group.free_capacity->at_deploy)
      lists.insert(lists.end(),
                   {&application.sets[group.free_capacity->open], &application.sets[group.free_capacity->safe]});
  }
  if (part.uncertainties.unsure) lists.push_back(&application.sets[*part.uncertainties.unsure]);
  return lists;
}

/// Returns true if the part counts as affected by every loss. Known hosts of tasks are never too many, because listing
/// them costs no more than reading the input.
bool is_wide(const Application& application, const Part& part) {
  const auto is_large = [&](SetIndex set) { return application.sets[set].size() > kMostListedHosts; };
  const auto may_be_anywhere = [&](const Group& group) {
    return std::ranges::any_of(group.branches, is_large, &Branch::hosts) ||
           (group.free_capacity && group.free_capacity->at_deploy && is_large(group.free_capacity->open));
  };
  return !part.checked() || !part.dependencies.includes.empty() || part.client_paths ||
         std::ranges::any_of(part.members.groups, may_be_anywhere) ||
         (part.uncertainties.unsure && is_large(*part.uncertainties.unsure));
}

}  // namespace

void TouchedParts::add(const Application& application, const Part& part) {
  const std::size_t number = parts_++;
  on_host_.resize(application.hosts.size());
  if (is_wide(application, part)) {
    always_.push_back(number);
    return;
  }
  for (const std::vector<HostIndex>* hosts : hosts_that_touch(application, part))
    for (const HostIndex host : *hosts) on_host_[host].push_back(number);
}

std::vector<std::size_t> TouchedParts::by(const HostLoss& loss) const {
  if (loss.partition || !loss.places.empty() || parts_ == 0) {
    std::vector<std::size_t> all(parts_);
    std::iota(all.begin(), all.end(), 0);
    return all;
  }
  std::vector<std::size_t> touched = always_;
  std::vector<bool> known(parts_, false);
  for (const HostRun& run : loss.without_tasks)
    for (HostIndex host = run.first; host < run.end; ++host)
      for (const std::size_t part : on_host_[host]) {
        if (!known[part]) touched.push_back(part);
        known[part] = true;
      }
  std::ranges::sort(touched);
  return touched;
}

}  // namespace planner::application
