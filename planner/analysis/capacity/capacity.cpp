// Each loss leaves a number of nodes of each kind, and judge_fit decides whether all tasks fit on them. Losses that
// leave the same numbers are judged once. Limits count questions, never seconds. Questions beyond the limit are
// reported as unknown.
#include "planner/analysis/capacity/capacity.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "planner/analysis/capacity/capacity_losses.hpp"
#include "planner/analysis/capacity/capacity_model.hpp"
#include "planner/analysis/capacity/more_nodes.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

constexpr std::int64_t kLossesAtMost = 20'000;  // of one goal or level
constexpr std::int64_t kQuestionsAtLeast = 20;  // losses that leave different numbers of nodes
constexpr std::int64_t kQuestionsAtMost = 1'000;
constexpr std::int64_t kCellsOfQuestions = 20'000'000;  // kinds of node × services, over all questions
constexpr int kUndecidedAtMost = 10;                    // after these, only quick decisions are tried
constexpr std::int64_t kQuickSteps = 4'000;
constexpr std::int64_t kMoreNodesAtMost = 10'000;

using Counts = std::vector<std::int64_t>;

struct Judge {
  const model::Cluster& cluster;
  const CapacityModel& model;
  std::int64_t questions_left = 0;
  int undecided = 0;
  std::map<Counts, Fit> known = {};

  const model::Topology& topology() const { return cluster.topology; }
  Fit ask(const Counts& left, int one_more = -1);
  const Fit& fit(const Counts& left);
  Bottleneck name(const Shortage& shortage, const std::vector<int>& runs) const;
  CapacityAfter describe(const Fit& fit, const Lost& lost);
  std::optional<MoreNodes> more_nodes(const Shortage& shortage, const std::vector<int>& runs);
  std::optional<std::int64_t> how_many_more(Counts left, int kind);
};

/// `one_more` is a kind of task, or -1.
Fit Judge::ask(const Counts& left, int one_more) {
  if (--questions_left < 0) return {};
  const std::int64_t steps = undecided < kUndecidedAtMost ? kFitSteps : kQuickSteps;
  FitQuestion question = one_more < 0 ? FitQuestion() : with_nodes(model, left);
  if (one_more >= 0) ++question.tasks[at(one_more)].count;
  Fit fit = one_more < 0 ? judge_left(model, left, steps) : judge_fit(question, steps);
  add_address_shortages(model, left, one_more, fit);
  if (fit.fits == Fits::unknown) ++undecided;
  fit.witness.clear();
  return fit;
}

const Fit& Judge::fit(const Counts& left) {
  static const Fit kNotAsked;
  if (const auto found = known.find(left); found != known.end()) return found->second;
  return questions_left <= 0 ? kNotAsked : known.emplace(left, ask(left)).first->second;
}

Bottleneck Judge::name(const Shortage& shortage, const std::vector<int>& runs) const {
  Bottleneck bottleneck{.kind = shortage.kind, .wanted = shortage.wanted, .held = shortage.held};
  for (const int task : shortage.tasks) bottleneck.services.push_back(model.services[at(task)]->name);
  if (shortage.kind == Shortage::Kind::resource) bottleneck.what = model.resources[at(shortage.index)];
  if (shortage.kind == Shortage::Kind::port) bottleneck.what = model.ports[at(shortage.index)];
  if (shortage.kind == Shortage::Kind::addresses) {
    const TightNetwork& tight = model.networks[at(shortage.index)];
    bottleneck.what = tight.network.name;
    bottleneck.addresses = count_addresses(model, tight, kinds_left(model, runs));
    bottleneck.addresses.tasks += shortage.wanted - bottleneck.addresses.sum();  // one that an update starts first
  }
  if (shortage.kind == Shortage::Kind::alone) {
    const TaskKind& task = model.question.tasks[at(shortage.tasks.front())];
    bottleneck.global = task.global;
    for (std::size_t i = 0; i < task.needs.size(); ++i)
      if (task.needs[i] > 0) bottleneck.needs.emplace_back(model.resources[i], task.needs[i]);
    for (const int port : task.ports) bottleneck.ports.push_back(model.ports[at(port)]);
    bottleneck.most_per_node = task.most_per_node;
  }
  std::vector<model::PlaceIndex> places;
  for (const int kind : kinds_for(model, shortage.tasks))
    for (const std::size_t run : model.runs_of[at(kind)]) {
      bottleneck.may_use += runs[run];
      if (runs[run] > 0 && shortage.held_by[at(kind)] > 0)
        places.push_back(topology().pools[model.runs[run].pool].place);
    }
  std::ranges::sort(places);
  places.erase(std::unique(places.begin(), places.end()), places.end());
  for (const model::PlaceIndex place : places) {
    const model::Place& each = topology().places[place];  // of level node: the nodes of a dump that have no place
    const char* const unnamed = places.size() == 1 ? "the Swarm" : "the nodes without a zone";
    bottleneck.places.emplace_back(each.level == model::Level::node ? unnamed : each.id);
  }
  return bottleneck;
}

/// Returns how many more nodes of this kind make all tasks fit. Doubles the number until they fit, then bisects.
std::optional<std::int64_t> Judge::how_many_more(Counts left, int kind) {
  const std::int64_t before = left[at(kind)];
  const auto enough = [&](std::int64_t more) {
    left[at(kind)] = before + more;
    return fit(left).fits == Fits::yes;
  };
  std::int64_t most = 1;
  while (most < kMoreNodesAtMost && !enough(most)) most *= 2;
  if (!enough(most)) return std::nullopt;
  std::int64_t least = most / 2;  // not enough
  while (least + 1 < most) {
    const std::int64_t middle = least + (most - least) / 2;
    (enough(middle) ? most : least) = middle;
  }
  return most;
}

/// Returns the smallest number of additional nodes that fixes the shortage, among the remaining kinds that the services
/// may use.
std::optional<MoreNodes> Judge::more_nodes(const Shortage& shortage, const std::vector<int>& runs) {
  std::optional<MoreNodes> best;
  std::vector<bool> tried(model.question.nodes.size(), false);
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const NodeRange& run = model.runs[i];
    const std::vector<bool>& may = model.question.nodes[at(run.kind)].may;
    const bool usable = std::ranges::all_of(shortage.tasks, [&](int task) { return may[at(task)]; });
    if (runs[i] == 0 || !usable || tried[at(run.kind)]) continue;
    tried[at(run.kind)] = true;
    const std::optional<std::int64_t> more = how_many_more(kinds_left(model, runs), run.kind);
    if (!more || (best && best->count <= *more)) continue;
    const model::Pool& pool = topology().pools[run.pool];
    const std::string& place = topology().places[pool.place].id;
    best = MoreNodes{
        *more, pool.scaling ? place + ":" + std::string(model::name_of(pool.role)) : topology().nodes[run.first].id,
        place, run.kind};
  }
  return best;
}

CapacityAfter Judge::describe(const Fit& fit, const Lost& lost) {
  CapacityAfter after{{}, fit.fits, {}, {}};
  for (const LossDomain* domain : lost) after.lost.push_back(domain->id);
  if (fit.fits != Fits::no) return after;
  const std::vector<int> runs = runs_left(topology(), model, lost);
  for (const Shortage& shortage : fit.shortages) after.bottlenecks.push_back(name(shortage, runs));
  if (!lacks_addresses(after)) after.cure = more_nodes(fit.shortages.front(), runs);
  return after;
}

struct Worst {
  double gravity = -1;
  Fit fit = {};
  Lost lost = {};
};

LevelCapacity judge_level(Judge& judge, const LossLevel& level) {
  LevelCapacity result{level.level, static_cast<int>(level.domains()), 0, 0, {}, 0, {}};
  Worst worst, crowded;
  std::int64_t losses = 0;
  each_loss(judge.topology(), judge.model, level, 1, [&](const Lost& lost, const Counts& left, std::int64_t alike) {
    if (++losses > kLossesAtMost) return false;
    const Fit& fit = judge.fit(left);
    if (fit.fits == Fits::no) result.failing += static_cast<int>(alike);
    if (fit.fits == Fits::unknown) result.unknown += static_cast<int>(alike);
    if (gravity(fit) > worst.gravity) worst = {gravity(fit), fit, lost};
    const double without_room = crowding(judge.model, fit, left);
    if (without_room > 0) result.crowded += static_cast<int>(alike);
    if (without_room > crowded.gravity) crowded = {without_room, fit, lost};
    return true;
  });
  if (losses > kLossesAtMost) result.unknown = result.domains - result.failing;
  if (worst.gravity >= 0) result.worst = judge.describe(worst.fit, worst.lost);
  std::erase_if(crowded.fit.shortages, [&](const Shortage& each) { return only_member_waits(judge.model, each); });
  if (crowded.gravity > 0) result.most_crowded = judge.describe(crowded.fit, crowded.lost);
  return result;
}

Counts all_nodes(const CapacityModel& model) {
  Counts all;
  for (const NodeKind& kind : model.question.nodes) all.push_back(kind.count);
  return all;
}

/// Maps the first node of each run of this kind to its zone or rack.
std::map<model::NodeIndex, std::string> places_of_kind(const Judge& judge, int kind) {
  std::map<model::NodeIndex, std::string> places;
  for (const NodeRange& run : judge.model.runs)
    if (const model::Pool& pool = judge.topology().pools[run.pool]; run.kind == kind && !pool.scaling)
      places.emplace(run.first, judge.topology().places[pool.place].id);
  return places;
}

/// Extends the additional nodes for one loss to the loss of any one group, region, zone or rack. They go to places that
/// have such nodes already, because constraints may exclude the others.
void add_nodes_for_any_loss(Judge& judge, const LossLevel* level, std::optional<CapacityAfter>& after) {
  const auto is_level = [&](model::Level each) { return level->level == model::name_of(each); };
  constexpr std::array kPlaces{model::Level::group, model::Level::region, model::Level::zone, model::Level::rack};
  if (!after || !after->cure || level == nullptr || std::ranges::none_of(kPlaces, is_level)) return;
  MoreNodes& more = *after->cure;
  const std::map<model::NodeIndex, std::string> places = places_of_kind(judge, more.kind);
  std::vector<NodesLacking> lacking;
  std::vector<std::string> targets;
  for (const LossClass& alike : level->classes) {
    Counts left = all_nodes(judge.model);
    for (const auto& [kind, nodes] : alike.taken) left[at(kind)] -= nodes;
    const std::optional<std::int64_t> count =
        judge.fit(left).fits == Fits::yes ? std::optional<std::int64_t>(0) : judge.how_many_more(left, more.kind);
    if (!count) return;
    for (const LossDomain& domain : alike.domains) {
      const auto node = std::ranges::find_if(domain.nodes, [&](auto each) { return places.contains(each); });
      targets.push_back(node == domain.nodes.end() ? "" : places.at(*node));
      lacking.push_back({*count, !targets.back().empty()});
    }
  }
  const std::vector<std::int64_t> added = spread_more_nodes(lacking).value_or(Counts());
  for (std::size_t i = 0; i < added.size(); ++i)
    if (added[i] > 0) more.for_any_loss.emplace_back(targets[i], added[i]);
}

CapacityGoalJudged judge_goal(Judge& judge, const model::CapacityGoal& goal, const LossLevel* level) {
  CapacityGoalJudged result{goal.level, goal.count, true, true, {}};
  if (level == nullptr || (level->classes.empty() && level->idle == 0)) return result;
  Worst worst;
  std::int64_t losses = 0;
  const bool too_many = std::min<std::int64_t>(goal.count, level->domains()) > kLossesAtMost;
  const auto look = [&](const Lost& lost, const Counts& left, std::int64_t) {
    if (++losses > kLossesAtMost) return false;
    const Fit& fit = judge.fit(left);
    if (gravity(fit) > worst.gravity) worst = {gravity(fit), fit, lost};
    return true;
  };
  if (!too_many) each_loss_of_goal(judge.topology(), judge.model, *level, goal.count, look);
  result.met = worst.gravity <= 0;
  result.proved = !result.met || (worst.gravity < 0 && losses <= kLossesAtMost && !too_many);
  if (worst.gravity >= 0) result.worst = judge.describe(worst.fit, worst.lost);
  return result;
}

/// Updating a global service starts a second task on a node that already runs one, so two must fit there.
std::optional<Shortage> stuck_on_a_node(const FitQuestion& question, int task) {
  for (std::size_t node = 0; node < question.nodes.size(); ++node) {
    const NodeKind& kind = question.nodes[node];
    if (kind.count == 0 || !kind.may[at(task)]) continue;
    FitQuestion one{{}, {{1, kind.has, {}}}};
    for (std::size_t other = 0; other < question.tasks.size(); ++other)
      if (question.tasks[other].global && kind.may[other]) one.tasks.push_back(question.tasks[other]);
    one.tasks.push_back(question.tasks[at(task)]);
    one.nodes.front().may.assign(one.tasks.size(), true);
    if (judge_fit(one).fits != Fits::no) continue;
    Shortage shortage{Shortage::Kind::alone, 0, {task}, 2, 1, std::vector<std::int64_t>(question.nodes.size(), 0)};
    shortage.held_by[node] = 1;
    return shortage;
  }
  return std::nullopt;
}

std::optional<UpdateStuck> stuck_after(Judge& judge, int task, const Lost& lost) {
  const std::vector<int> runs = runs_left(judge.topology(), judge.model, lost);
  const Counts left = kinds_left(judge.model, runs);
  std::string after = lost.empty() ? "" : lost.front()->id;
  if (judge.model.question.tasks[at(task)].global) {
    const std::optional<Shortage> shortage = stuck_on_a_node(with_nodes(judge.model, left), task);
    if (!shortage) return std::nullopt;
    return UpdateStuck{at(task), std::move(after), judge.name(*shortage, runs)};
  }
  const auto is_left = [&](int kind) { return left[at(kind)] > 0; };
  const bool wanted = judge.model.owed[at(task)] || std::ranges::any_of(judge.model.kinds_of[at(task)], is_left);
  if (!wanted || judge.model.question.tasks[at(task)].count == 0) return std::nullopt;
  if (judge.fit(left).fits != Fits::yes) return std::nullopt;  // reported without an update
  const Fit fit = judge.ask(left, task);
  if (fit.fits != Fits::no) return std::nullopt;
  return UpdateStuck{at(task), std::move(after), judge.name(fit.shortages.front(), runs)};
}

const LossLevel* find_level(const std::vector<LossLevel>& levels, std::string_view name) {
  const auto found = std::ranges::find(levels, name, &LossLevel::level);
  return found == levels.end() ? nullptr : &*found;
}

/// Returns the first domain of the level whose loss blocks the update. Ignores levels with a single domain.
std::optional<UpdateStuck> stuck_after_any(Judge& judge, int task, const LossLevel* level) {
  std::optional<UpdateStuck> stuck;
  for (std::size_t i = 0; level != nullptr && level->domains() > 1 && !stuck && i < level->classes.size(); ++i)
    stuck = stuck_after(judge, task, {&level->classes[i].domains.front()});
  return stuck;
}

/// Returns the first case for each service: now, after the loss of a zone, or after the loss of a node.
std::vector<UpdateStuck> find_stuck(Judge& judge, const std::vector<LossLevel>& levels) {
  std::vector<UpdateStuck> found;
  for (int task = 0; task < static_cast<int>(judge.model.services.size()); ++task) {
    if (judge.model.services[at(task)]->update_order() != "start-first") continue;
    if (judge.questions_left <= 0 && !judge.model.question.tasks[at(task)].global) continue;  // nothing can be shown
    std::optional<UpdateStuck> stuck = stuck_after(judge, task, {});
    for (const model::Level level : {model::Level::zone, model::Level::node})
      if (!stuck) stuck = stuck_after_any(judge, task, find_level(levels, model::name_of(level)));
    if (stuck) found.push_back(std::move(*stuck));
  }
  return found;
}

/// As one domain.
LossDomain all_lost(const model::Topology& topology, const IndexedVector<model::NodeIndex, bool>& down,
                    const IndexedVector<model::PoolIndex, bool>& down_pools) {
  LossDomain lost;
  for (const model::NodeIndex node : down.indices())
    if (down[node]) lost.nodes.push_back(node);
  for (const model::PoolIndex pool : down_pools.indices())
    if (down_pools[pool] && topology.pools[pool].scaling)
      lost.pools.emplace_back(pool, topology.pools[pool].scaling->min);
  return lost;
}

std::int64_t questions_for(const CapacityModel& model) {
  const auto cells = static_cast<std::int64_t>(model.question.nodes.size() * model.question.tasks.size());
  return std::clamp(kCellsOfQuestions / std::max<std::int64_t>(cells, 1), kQuestionsAtLeast, kQuestionsAtMost);
}

}  // namespace

std::optional<Capacity> judge_capacity(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const std::optional<CapacityModel> model = model_capacity(cluster, stack);
  if (!model) return std::nullopt;
  Capacity capacity{model->reserves, model->limited, model->unsized, {}, {}, {}, {}};
  Judge judge{cluster, *model, questions_for(*model)};
  capacity.now = judge.describe(judge.fit(all_nodes(*model)), {});
  const std::vector<LossLevel> levels = loss_levels(cluster.topology, *model);
  for (const model::CapacityGoal& goal : cluster.goals.capacity)
    capacity.goals.push_back(judge_goal(judge, goal, find_level(levels, goal.level)));
  for (const LossLevel& level : levels)
    if (level.domains() > 1) capacity.levels.push_back(judge_level(judge, level));
  capacity.stuck = find_stuck(judge, levels);
  // These come last, so that they use up no question that a verdict needs.
  for (CapacityGoalJudged& goal : capacity.goals)
    if (goal.count == 1) add_nodes_for_any_loss(judge, find_level(levels, goal.level), goal.worst);
  for (LevelCapacity& level : capacity.levels)
    add_nodes_for_any_loss(judge, find_level(levels, level.level), level.most_crowded);
  const auto lacks = [](const LevelCapacity& level) { return level.worst && lacks_addresses(*level.worst); };
  capacity.limited = capacity.limited || lacks_addresses(capacity.now) || std::ranges::any_of(capacity.levels, lacks);
  for (UpdateStuck& stuck : capacity.stuck) stuck.service = at(model->services[stuck.service] - stack.services.data());
  return capacity;
}

std::optional<CapacityAfter> capacity_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                            const IndexedVector<model::NodeIndex, bool>& down,
                                            const IndexedVector<model::PoolIndex, bool>& down_pools) {
  const std::optional<CapacityModel> model = model_capacity(cluster, stack);
  if (!model) return std::nullopt;
  Judge judge{cluster, *model, questions_for(*model)};
  const LossDomain lost = all_lost(cluster.topology, down, down_pools);
  const std::vector<int> runs = runs_left(cluster.topology, *model, {&lost});
  CapacityAfter after = judge.describe(judge.fit(kinds_left(*model, runs)), {&lost});
  after.lost.clear();
  return after;
}

std::vector<Bottleneck> short_networks_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                             const IndexedVector<model::NodeIndex, bool>& down,
                                             const IndexedVector<model::PoolIndex, bool>& down_pools) {
  const std::optional<CapacityModel> model = model_capacity(cluster, stack);
  if (!model || model->networks.empty()) return {};
  const LossDomain lost = all_lost(cluster.topology, down, down_pools);
  const std::vector<int> runs = runs_left(cluster.topology, *model, {&lost});
  Fit fit;
  add_address_shortages(*model, kinds_left(*model, runs), -1, fit);
  std::vector<Bottleneck> short_networks;
  for (const Shortage& shortage : fit.shortages) short_networks.push_back(Judge{cluster, *model}.name(shortage, runs));
  return short_networks;
}

bool lacks_addresses(const CapacityAfter& after) {
  return std::ranges::find(after.bottlenecks, Shortage::Kind::addresses, &Bottleneck::kind) != after.bottlenecks.end();
}

}  // namespace planner::capacity
