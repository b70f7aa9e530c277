#include "planner/analysis/capacity/room_left.hpp"

#include <algorithm>
#include <tuple>

#include "planner/analysis/capacity/capacity_losses.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

constexpr std::int64_t kStepsOfOne = 20'000;
constexpr int kStoppedLossesAtMost = 2'000;
constexpr std::size_t kFewKinds = 8;  // with more, one look at each service costs less than a look for each kind

/// Whether all tasks fit does not depend on which service a task belongs to, unless it limits its tasks on one node.
/// The result lacks the networks.
CapacityModel with_alike_tasks_joined(const CapacityModel& model) {
  CapacityModel joined;
  joined.question.nodes = model.question.nodes;
  joined.runs = model.runs;
  joined.competing = model.competing;
  joined.limited = model.limited;
  std::map<std::tuple<const Amounts&, const std::vector<int>&, bool>, std::size_t> known;
  for (std::size_t task = 0; task < model.services.size(); ++task) {
    const TaskKind& tasks = model.question.tasks[task];
    if (!tasks.global && tasks.ports.empty() && !tasks.most_per_node && !model.members[task]) {
      const auto [found, fresh] =
          known.try_emplace({tasks.needs, model.kinds_of[task], model.owed[task]}, joined.services.size());
      if (!fresh) {
        joined.question.tasks[found->second].count += tasks.count;
        continue;
      }
    }
    joined.question.tasks.push_back(tasks);
    joined.services.push_back(model.services[task]);
    joined.owed.push_back(model.owed[task]);
    joined.members.push_back(model.members[task]);
    joined.kinds_of.push_back(model.kinds_of[task]);
  }
  for (NodeKind& kind : joined.question.nodes) kind.may.assign(joined.services.size(), false);
  for (std::size_t task = 0; task < joined.services.size(); ++task)
    for (const int kind : joined.kinds_of[task]) joined.question.nodes[at(kind)].may[task] = true;
  return joined;
}

}  // namespace

RoomLeft::RoomLeft(const model::Topology& topology, const CapacityModel& model)
    : topology_(topology), model_(with_alike_tasks_joined(model)), rest_(model_) {}

bool RoomLeft::fits(const std::vector<std::int64_t>& left, bool members_wait) {
  if (!model_.competing) return judge_left(model_, left, kStepsOfOne, members_wait).fits == Fits::yes;
  // What fits on some nodes also fits on more of the same kinds. Members that wait would add tasks, though.
  const auto is_no_fewer = [](std::int64_t now, std::int64_t known) { return known == 0 ? now == 0 : now >= known; };
  if (std::ranges::equal(left, last_enough_, is_no_fewer)) return true;
  const auto [found, fresh] = known_.try_emplace({left, members_wait});
  if (!fresh) return found->second;
  const Fits fits = judge_left(model_, left, kStepsOfOne, members_wait).fits;
  undecided_ = undecided_ || fits == Fits::unknown;
  if (fits == Fits::yes && std::ranges::count(model_.members, true) == 0) last_enough_ = left;
  return found->second = fits == Fits::yes;
}

bool RoomLeft::fits(const Stopped& stopped) {
  return fits(count_left(topology_, model_, stopped.nodes, stopped.pools), true);
}

void RoomLeft::index_nodes(const Stopped& before) {
  left_before_ = count_left(topology_, model_, before.nodes, before.pools);
  for (const NodeRange& run : model_.runs)
    for (const model::NodeIndex node : IndexRange(run.first, topology_.pools[run.pool].scaling ? 0 : run.count))
      if (!before.nodes[node]) kind_of_.emplace(node, run.kind);
  tasks_of_.resize(left_before_.size());
  for (std::size_t task = 0; task < model_.services.size(); ++task)
    if (!model_.members[task])
      for (const int kind : model_.kinds_of[task]) tasks_of_[at(kind)].push_back(task);
}

bool RoomLeft::fits_also_without(const Stopped& before, std::span<const model::NodeIndex> nodes) {
  if (left_before_.empty()) index_nodes(before);
  std::map<int, int> taken;  // by kind
  for (const model::NodeIndex node : nodes)
    if (const auto found = kind_of_.find(node); found != kind_of_.end()) ++taken[found->second];
  std::vector<std::int64_t>& left = left_before_;
  const auto lacks_room = [&](std::size_t task) { return too_little_room(model_, task, left).has_value(); };
  const auto is_missed = [&](const auto& kind) { return std::ranges::any_of(tasks_of_[at(kind.first)], lacks_room); };
  for (const auto& [kind, count] : taken) left[at(kind)] -= count;
  const bool all_fit =
      model_.competing || taken.size() > kFewKinds ? fits(left, true) : std::ranges::none_of(taken, is_missed);
  for (const auto& [kind, count] : taken) left[at(kind)] += count;
  return all_fit;
}

/// Rebuilds `rest_` from the nodes that are not stopped.
void RoomLeft::take_out(const Stopped& stopped) {
  rest_.runs.clear();
  for (NodeKind& kind : rest_.question.nodes) kind.count = 0;
  const auto add = [&](const NodeRange& run, model::NodeIndex first, int count) {
    if (count == 0) return;
    rest_.runs.push_back({run.pool, first, count, run.kind});
    rest_.question.nodes[at(run.kind)].count += count;
  };
  for (const NodeRange& run : model_.runs) {
    if (topology_.pools[run.pool].scaling) {
      if (!stopped.pools[run.pool]) add(run, run.first, run.count);
      continue;
    }
    model::NodeIndex first = run.first;
    for (const model::NodeIndex node : IndexRange(run.first, run.count)) {
      if (!stopped.nodes[node]) continue;
      add(run, first, node - first);
      first = node + 1;
    }
    add(run, first, run.first + run.count - first);
  }
}

bool RoomLeft::fits_after(const Stopped& stopped, const model::CapacityGoal& goal) {
  take_out(stopped);
  const std::vector<LossLevel> levels = loss_levels(topology_, rest_);
  const auto level = std::ranges::find(levels, goal.level, &LossLevel::level);
  if (level == levels.end()) return true;
  bool all = true;
  int losses = 0;
  each_loss_of_goal(topology_, rest_, *level, goal.count,
                    [&](const Lost&, const std::vector<std::int64_t>& left, std::int64_t) {
                      const bool given_up = ++losses > kStoppedLossesAtMost;
                      undecided_ = undecided_ || given_up;
                      all = !given_up && fits(left, false);
                      return all;
                    });
  return all;
}

}  // namespace planner::capacity
