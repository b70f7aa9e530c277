// Question: in which order should managers be promoted and demoted, so that the Swarm is never weaker than it must be?
// Model: Swarm changes one member of the Raft group at a time, and a promoted node votes at once. A state is a set of
// managers. It is exposed if a domain is fatal in it that is fatal neither at the start nor at the end, or if it has
// too few managers. We look for the path with the fewest exposed states, then the fewest changes.
//
// Idea: run A* over states in which only the number of managers from each group of alike machines counts. The changes
// that remain are at least the wanted machines that are missing plus the others that are present. Moves away from the
// end cost two more, so they are made only when the search gets to that cost. If the end is in a small island of states
// that are not exposed, every path from outside has one more exposed state. Knowing this in advance saves the search
// from trying every larger set of managers.
//
// Example: zones a, b and c have 2, 2 and 1 managers, and one in a is replaced. Both 3-2-1 and 1-2-1 are exposed.
// A worker of c helps for a while: 2-2-2, 3-2-2, 2-2-2, 2-2-1.
//
// Cost: each visited state takes time in proportion to the groups, whatever the number of workers. At the limit
// of steps the search gives up the fewest changes first, then the fewest exposed states.
// Source: Ongaro, Consensus: Bridging Theory and Practice, chapter 4; Hart, Nilsson and Raphael 1968.
#include "planner/analysis/roles/role_order.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <functional>
#include <optional>
#include <queue>
#include <string>
#include <tuple>
#include <unordered_map>
#include <unordered_set>

#include "planner/analysis/roles/alike_machines.hpp"
#include "planner/base/text/index.hpp"

namespace planner::roles {
namespace {

constexpr std::size_t kLargestIsland = 200;  // The limit counts states.

/// A state lists the group of each manager, sorted. It is a string because strings have a standard hash.
using State = std::u32string;

struct Move {
  char32_t group = 0;
  bool promote = false;
};

State moved(State state, Move move) {
  const auto place = std::ranges::lower_bound(state, move.group);
  if (move.promote)
    state.insert(place, move.group);
  else
    state.erase(place);
  return state;
}

/// StateGraph defines the states and the moves between them.
class StateGraph {
 public:
  StateGraph(const std::vector<MachineGroup>& alike, int least) : groups(alike), least_(least) {
    for (char32_t group = 0; group < groups.size(); ++group) {
      start.append(at(groups[group].managers), group);
      if (groups[group].wanted_role == WantedRole::wanted) end.append(groups[group].machines.size(), group);
      for (const int domain : groups[group].domains) votes_.resize(std::max(votes_.size(), at(domain) + 1));
    }
  }

  bool exposed(const State& state) {
    const auto size = static_cast<int>(state.size());
    bool fatal = false;
    for (const char32_t group : state)
      for (const int domain : groups[group].domains) fatal |= 2 * ++votes_[at(domain)] >= size;
    for (const char32_t group : state)
      for (const int domain : groups[group].domains) votes_[at(domain)] = 0;
    return fatal || size < least_;
  }

  /// Returns the moves that lead towards the end, or those that lead away from it.
  std::vector<Move> moves(const State& state, bool towards) const {
    std::vector<Move> found;
    for (char32_t group = 0; group < groups.size(); ++group) {
      const std::size_t present = at(std::ranges::upper_bound(state, group) - std::ranges::lower_bound(state, group));
      const bool promote = (groups[group].wanted_role == WantedRole::wanted) == towards;
      if (promote ? present < groups[group].machines.size() : present > 0 && state.size() > 1)
        found.push_back({group, promote});
    }
    return found;
  }

  int count(const State& state, WantedRole wanted_role) const {
    return static_cast<int>(
        std::ranges::count(state, wanted_role, [&](char32_t group) { return groups[group].wanted_role; }));
  }

  /// Returns the fewest changes that lead from `state` to the end.
  int distance(const State& state) const {
    return static_cast<int>(state.size() + end.size()) - 2 * count(state, WantedRole::wanted);
  }

  /// Returns the states that reach the end without passing an exposed one, or an empty set if there are too many.
  std::unordered_set<State> island() {
    std::unordered_set<State> found{end};
    for (std::vector<State> open{end}; !open.empty();) {
      const State state = std::move(open.back());
      open.pop_back();
      for (const bool towards : {true, false})
        for (const Move move : moves(state, towards))
          if (State next = moved(state, move); !exposed(next) && found.insert(next).second)
            open.push_back(std::move(next));
      if (found.size() > kLargestIsland) return {};
    }
    return found;
  }

  const std::vector<MachineGroup>& groups;
  State start, end;

 private:
  int least_;
  std::vector<int> votes_;  // `votes_` counts the votes in each domain. All entries are 0 between calls.
};

class PathSearch {
 public:
  PathSearch(StateGraph& graph, Detours detours, Proved aim)
      : graph_(graph), detours_(detours), aim_(aim), island_(graph.island()) {}

  std::optional<std::vector<Move>> run(std::int64_t steps) {
    visit({graph_.start, {}, 0, {}}, false);
    while (aim_ == Proved::nothing || steps > 0) {
      const auto [rank, number, towards] = open_.top();
      open_.pop();
      const Visit from = visits_[number];
      if (from.state == graph_.end) return path_to(number);
      if (best_.at(from.state) != number) continue;
      if (towards && detours_ == Detours::allowed) open_.emplace(rank_of(from, 1), number, false);
      for (const Move move : graph_.moves(from.state, towards)) {
        steps -= static_cast<std::int64_t>(from.state.size());
        step(from, number, move);
      }
    }
    return std::nullopt;
  }

 private:
  /// A cost counts the exposed states, the changes, and the managers that leave after the leader.
  using Cost = std::array<int, 3>;
  using Rank = std::array<int, 5>;

  struct Visit {
    State state;
    Cost cost;
    std::size_t from;
    Move move;
    int ahead = 0;  // This many exposed states are certain to follow.
  };

  void step(const Visit& from, std::size_t number, Move move) {
    Visit next{moved(from.state, move), from.cost, number, move};
    const bool exposed = graph_.exposed(next.state);
    next.cost[0] += exposed ? 1 : 0;
    next.cost[1] += 1;
    if (const MachineGroup& group = graph_.groups[move.group]; group.leader && !move.promote)
      next.cost[2] += graph_.count(next.state, WantedRole::leaving) + (group.wanted_role == WantedRole::wanted ? 1 : 0);
    visit(std::move(next), exposed);
  }

  void visit(Visit next, bool exposed) {
    const auto [known, fresh] = best_.try_emplace(next.state, visits_.size());
    if (!fresh && (aim_ != Proved::fewest_changes || visits_[known->second].cost <= next.cost)) return;
    known->second = visits_.size();
    const bool outside = !visits_.empty() && !exposed && !island_.empty() && !island_.contains(next.state);
    next.ahead = outside ? 1 : 0;
    open_.emplace(rank_of(next, 0), visits_.size(), true);
    visits_.push_back(std::move(next));
  }

  /// Among equals the deepest state goes first, then the one whose size is nearest to one more than both ends have.
  Rank rank_of(const Visit& visit, int away) const {
    const auto [exposed, changes, late] = visit.cost;
    const int distance = graph_.distance(visit.state) + away;
    const auto usual = static_cast<int>(std::max(graph_.start.size(), graph_.end.size()));
    const int size = std::abs(2 * (static_cast<int>(visit.state.size()) - usual) - 1);
    if (aim_ == Proved::fewest_changes) return {exposed + visit.ahead, changes + away + distance, late, distance, size};
    if (aim_ == Proved::fewest_exposed) return {exposed + visit.ahead, distance, late, changes, size};
    return {distance, exposed, late, size, 0};
  }

  std::vector<Move> path_to(std::size_t number) const {
    std::vector<Move> path;
    for (; number != 0; number = visits_[number].from) path.push_back(visits_[number].move);
    std::ranges::reverse(path);
    return path;
  }

  /// A queue entry has a rank, the index of a visit, and a flag that selects the moves towards the end or away from it.
  using Open = std::tuple<Rank, std::size_t, bool>;

  StateGraph& graph_;
  Detours detours_;
  Proved aim_;
  std::unordered_set<State> island_;
  std::vector<Visit> visits_;
  std::unordered_map<State, std::size_t> best_;
  std::priority_queue<Open, std::vector<Open>, std::greater<>> open_;
};

/// In each group the first machines are the managers.
void append_changes(const std::vector<MachineGroup>& groups, const std::vector<Move>& path,
                    std::vector<RoleChange>& changes) {
  std::vector<std::size_t> present;
  for (const MachineGroup& group : groups) present.push_back(at(group.managers));
  for (const Move move : path) {
    std::size_t& count = present[move.group];
    changes.push_back({groups[move.group].machines[move.promote ? count++ : --count], move.promote});
  }
}

}  // namespace

RoleOrder order_roles(std::span<const Machine> machines, Detours detours, std::int64_t steps) {
  RoleOrder order;
  for (const std::size_t machine : members_before(machines).lost) order.changes.push_back({machine, false});
  const SafetyBaseline baseline = safety_baseline_of(machines);
  const std::vector<MachineGroup> groups = group_alike(machines, baseline);
  StateGraph graph(groups, baseline.least);
  for (const Proved aim : {Proved::fewest_changes, Proved::fewest_exposed, Proved::nothing}) {
    const std::optional<std::vector<Move>> path =
        PathSearch(graph, aim == Proved::nothing ? Detours::none : detours, aim).run(steps);
    if (!path) continue;
    append_changes(groups, *path, order.changes);
    order.proved = aim;
    break;
  }
  return order;
}

void change_role(Members& members, const RoleChange& change) {
  std::erase(members.up, change.machine);
  std::erase(members.lost, change.machine);
  if (change.promote) members.up.push_back(change.machine);
}

int count_exposed(std::span<const Machine> machines, std::span<const RoleChange> changes) {
  const SafetyBaseline baseline = safety_baseline_of(machines);
  Members members = members_before(machines);
  int count = 0;
  for (const RoleChange& change : changes) {
    change_role(members, change);
    if (members.size() < baseline.least || !exposed_domains(fatal_domains(machines, members), baseline).empty())
      ++count;
  }
  return count;
}

}  // namespace planner::roles
