// Question: after a partition, can a member still reach enough others, wherever Swarm has put them?
// Model: as for the managers, a member can lead if it reaches enough members; these need not reach each other.
// Idea: the worst placement has as many members as possible on lost hosts. Only the number of the others in each class
// of places matters, so try those numbers, and end a branch as soon as one side is as large as in the worst so far.
//
// Example: three members may be anywhere, and there are two sides. Some side always has two, so the quorum is kept.
//
// Cost: the search is exponential in the members whose place is not fixed, so the steps are limited; at the limit only
// the fixed members count. Source: Ongaro and Ousterhout, 2014, 5.2.
#include "planner/analysis/application/largest_side.hpp"

#include <algorithm>

#include "planner/analysis/application/member_hosts.hpp"

namespace planner::application {
namespace {

constexpr int kSideSteps = 200'000;

/// Describes the surviving members of a group, which the search has yet to place.
struct Undecided {
  int count = 0;
  std::vector<int> slots;  // Each class of places can hold this many members.
};

struct SideSearch {
  const links::Reachability& partition;
  std::vector<int> members;  // Counts the members in each class of places.
  std::vector<Undecided> groups = {};
  int smallest = 0;
  int steps = kSideSteps;

  int largest() const {
    int most = 0;
    for (std::size_t from = 0; from < members.size(); ++from)
      if (members[from] > 0) most = std::max(most, partition.sum_reached(from, members));
    return most;
  }
  void place(std::size_t group, std::size_t from, int left);
};

/// Places `left` members of a group in the classes from `from` on, then the following groups.
void SideSearch::place(std::size_t group, std::size_t from, int left) {
  if (--steps < 0 || largest() >= smallest) return;
  if (left == 0 && group + 1 == groups.size()) {
    smallest = largest();
    return;
  }
  if (left == 0) return place(group + 1, 0, groups[group + 1].count);
  for (std::size_t into = from; into < members.size(); ++into)
    for (int count = 1; count <= std::min(left, groups[group].slots[into]) && steps >= 0; ++count) {
      members[into] += count;
      place(group, into + 1, left - count);
      members[into] -= count;
    }
}

}  // namespace

LargestSide largest_side(const Application& application, const Part& part, const HostLoss& loss) {
  const links::Reachability& partition = loss.partition->reached;
  SideSearch search{partition, std::vector<int>(partition.reaches.size(), 0)};
  std::vector<int> at_best(search.members.size(), 0);  // The index is the class of the leader's place.
  for (const Group& group : part.members.groups) {
    const auto class_of = [&](HostIndex host) {
      const HostRuns& lost = group.services.empty() ? loss.down : loss.without_tasks;
      return contains(lost, host) ? -1 : partition.class_of_place[application.hosts[host].place];
    };
    for (const HostIndex host : group.fixed)
      if (const int own = class_of(host); own >= 0) ++search.members[at(own)];
    if (group.branches.empty()) continue;
    Undecided open{group.count, std::vector<int>(search.members.size(), 0)};
    for (const Branch& branch : group.branches)
      for (const HostIndex host : application.sets[branch.hosts]) {
        const int own = class_of(host);
        if (own < 0) open.count = std::max(0, open.count - branch.per_host);
        if (own >= 0) open.slots[at(own)] = std::min(group.count, open.slots[at(own)] + branch.per_host);
      }
    for (std::size_t from = 0; from < at_best.size(); ++from)
      at_best[from] += std::min(group.count, partition.sum_reached(from, open.slots));
    search.groups.push_back(std::move(open));
  }
  const int fixed = search.largest();
  if (search.groups.empty()) return {fixed, fixed};
  search.smallest = part.members.up + 1;
  search.place(0, 0, search.groups.front().count);
  const int worst = search.steps < 0 ? fixed : search.smallest;
  int best = worst;
  for (std::size_t from = 0; from < at_best.size(); ++from) {
    const auto has_slots = [&](const Undecided& group) { return group.slots[from] > 0; };
    if (search.members[from] > 0 || std::ranges::any_of(search.groups, has_slots))
      best = std::max(best, at_best[from] + partition.sum_reached(from, search.members));
  }
  return {worst, best};
}

}  // namespace planner::application
