// Question: which losses of k domains of a level must be judged?
// Idea: whether all tasks fit depends only on the number of remaining nodes of each kind. Domains with the same number
// of nodes of each kind form a class, and a loss is described by the number of lost domains per class. If declared
// domains overlap, their nodes do not add up, so every set of k domains is judged separately.
//
// Example: zones a and b with two nodes each of 4 CPUs, c with two of 8. Losing any one zone gives two cases, not
// three. Losing any two gives two: a and b, or one of them and c.
#include "planner/analysis/capacity/capacity_losses.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

constexpr std::size_t kNodesKept = 100;

using Taken = std::vector<std::pair<int, std::int64_t>>;

struct LevelMaker {
  const model::Topology& topology;
  const CapacityModel& model;
  IndexedVector<model::NodeIndex, int> kind_of_node = {};  // −1 if no service may use it
  IndexedVector<model::PoolIndex, int> kind_of_pool = {};  // only for autoscaling pools

  void map_kinds();
  Taken taken_by(const LossDomain& domain) const;
  void add(LossLevel& level, std::map<Taken, std::size_t>& known, LossDomain domain) const;
  LossDomain from_domain(const model::FailureDomain& domain) const;
  LossLevel of_nodes() const;
  LossLevel of_domains(const std::string& name) const;
};

void LevelMaker::map_kinds() {
  kind_of_node.assign(topology.nodes.size(), -1);
  kind_of_pool.assign(topology.pools.size(), -1);
  for (const NodeRange& run : model.runs) {
    if (topology.pools[run.pool].scaling)
      kind_of_pool[run.pool] = run.kind;
    else
      for (const model::NodeIndex node : IndexRange(run.first, run.count)) kind_of_node[node] = run.kind;
  }
}

Taken LevelMaker::taken_by(const LossDomain& domain) const {
  std::map<int, std::int64_t> taken;
  for (const model::NodeIndex node : domain.nodes) ++taken[kind_of_node[node]];
  for (const auto& [pool, count] : domain.pools) taken[kind_of_pool[pool]] += count;
  return {taken.begin(), taken.end()};
}

void LevelMaker::add(LossLevel& level, std::map<Taken, std::size_t>& known, LossDomain domain) const {
  Taken taken = taken_by(domain);
  if (taken.empty()) {
    if (++level.idle <= static_cast<std::int64_t>(kNodesKept)) level.idle_first.push_back(std::move(domain));
    return;
  }
  const auto [found, fresh] = known.emplace(taken, level.classes.size());
  if (fresh) level.classes.push_back({0, {}, std::move(taken)});
  LossClass& same = level.classes[found->second];
  ++same.size;
  if (level.level != model::name_of(model::Level::node) || same.domains.size() < kNodesKept)
    same.domains.push_back(std::move(domain));
}

LossDomain LevelMaker::from_domain(const model::FailureDomain& domain) const {
  LossDomain result{domain.id, {}, {}};
  std::vector<model::PoolIndex> pools = domain.pools;
  if (domain.place) {
    const model::Place& place = topology.places[*domain.place];
    for (const model::PoolIndex pool : model::pools_of(place)) pools.push_back(pool);
  }
  for (const model::NodeIndex node : model::nodes_of(topology, domain))
    if (kind_of_node[node] >= 0) result.nodes.push_back(node);
  for (const model::PoolIndex index : pools) {
    const model::Pool& pool = topology.pools[index];
    if (pool.scaling && pool.scaling->min > 0 && kind_of_pool[index] >= 0)
      result.pools.emplace_back(index, pool.scaling->min);
  }
  return result;
}

LossLevel LevelMaker::of_nodes() const {
  LossLevel level{std::string(model::name_of(model::Level::node)), false, {}};
  std::map<Taken, std::size_t> known;
  for (const NodeRange& run : model.runs) {
    const model::Pool& pool = topology.pools[run.pool];
    for (int i = 0; i < run.count; ++i) {
      const auto found = known.find(Taken{{run.kind, 1}});
      if (found != known.end() && level.classes[found->second].domains.size() >= kNodesKept) {
        level.classes[found->second].size += run.count - i;
        break;
      }
      if (pool.scaling)
        add(level, known,
            {topology.places[pool.place].id + ":" + std::string(model::name_of(pool.role)), {}, {{run.pool, 1}}});
      else
        add(level, known, {topology.nodes[run.first + i].id, {run.first + i}, {}});
    }
  }
  for (const model::Pool& pool : topology.pools) {
    if (!pool.in_swarm) continue;
    for (const model::NodeIndex node : model::nodes_of(pool))
      if (kind_of_node[node] < 0) add(level, known, {topology.nodes[node].id, {}, {}});
  }
  return level;
}

LossLevel LevelMaker::of_domains(const std::string& name) const {
  LossLevel level{name, false, {}};
  std::map<Taken, std::size_t> known;
  IndexedVector<model::NodeIndex, bool> seen(topology.nodes.size(), false);
  IndexedVector<model::PoolIndex, bool> seen_pool(topology.pools.size(), false);
  for (const model::FailureDomain& domain : topology.domains) {
    if (domain.level != name) continue;
    LossDomain lost = from_domain(domain);
    const auto twice = [](auto& before, auto index) {
      const bool was = before[index];
      before[index] = true;
      return was;
    };
    for (const model::NodeIndex node : lost.nodes) level.overlap = twice(seen, node) || level.overlap;
    for (const auto& [pool, count] : lost.pools) level.overlap = twice(seen_pool, pool) || level.overlap;
    add(level, known, std::move(lost));
  }
  return level;
}

using Visit = std::function<bool(const Lost&, const std::vector<std::int64_t>&, std::int64_t)>;

/// Enumerates the losses by the number of domains of each class.
struct ByClass {
  const LossLevel& level;
  const Visit& visit;
  std::vector<std::int64_t> after = {};  // by class: number of domains in the later classes
  Lost lost = {};
  std::vector<std::int64_t> left = {};

  bool choose(std::size_t next, std::int64_t count, std::int64_t alike) {
    if (count == 0) return visit(lost, left, alike);
    bool go_on = true;
    for (std::size_t i = next; i < level.classes.size() && go_on; ++i)
      for (std::int64_t taken = std::min(count, level.classes[i].size); taken > 0 && go_on; --taken)
        if (count - taken <= after[i]) go_on = take(i, count, taken, alike);
    return go_on;
  }
  bool take(std::size_t index, std::int64_t count, std::int64_t taken, std::int64_t alike) {
    const LossClass& here = level.classes[index];
    const std::size_t before = lost.size();
    for (std::size_t i = 0; i < here.domains.size() && static_cast<std::int64_t>(i) < taken; ++i)
      lost.push_back(&here.domains[i]);
    for (const auto& [kind, nodes] : here.taken) left[at(kind)] -= taken * nodes;
    const bool go_on = choose(index + 1, count - taken, taken == 1 ? alike * here.size : alike);
    for (const auto& [kind, nodes] : here.taken) left[at(kind)] += taken * nodes;
    lost.resize(before);
    return go_on;
  }
};

/// Enumerates all sets of domains.
struct OneByOne {
  const model::Topology& topology;
  const CapacityModel& model;
  const std::vector<const LossDomain*>& domains;
  const Visit& visit;
  Lost lost = {};

  bool choose(std::size_t next, std::int64_t count) {
    if (count == 0) return visit(lost, kinds_left(model, runs_left(topology, model, lost)), 1);
    for (std::size_t i = next; i + at(count) <= domains.size(); ++i) {
      lost.push_back(domains[i]);
      const bool go_on = choose(i + 1, count - 1);
      lost.pop_back();
      if (!go_on) return false;
    }
    return true;
  }
};

}  // namespace

std::int64_t LossLevel::domains() const {
  std::int64_t sum = 0;
  for (const LossClass& each : classes) sum += each.size;
  return sum;
}

std::vector<LossLevel> loss_levels(const model::Topology& topology, const CapacityModel& model) {
  LevelMaker maker{topology, model};
  maker.map_kinds();
  std::vector<LossLevel> levels;
  for (const std::string& name : topology.levels)
    levels.push_back(name == model::name_of(model::Level::node) ? maker.of_nodes() : maker.of_domains(name));
  return levels;
}

std::vector<int> runs_left(const model::Topology& topology, const CapacityModel& model, const Lost& lost) {
  IndexedVector<model::NodeIndex, bool> down(topology.nodes.size(), false);
  std::map<model::PoolIndex, int> taken;
  for (const LossDomain* domain : lost) {
    for (const model::NodeIndex node : domain->nodes) down[node] = true;
    for (const auto& [pool, count] : domain->pools) taken[pool] += count;
  }
  std::vector<int> left;
  for (const NodeRange& run : model.runs) {
    if (topology.pools[run.pool].scaling) {
      left.push_back(std::max(0, run.count - (taken.contains(run.pool) ? taken.at(run.pool) : 0)));
      continue;
    }
    const auto begin = down.begin() + run.first.value();
    left.push_back(run.count - static_cast<int>(std::count(begin, begin + run.count, true)));
  }
  return left;
}

std::vector<std::int64_t> kinds_left(const CapacityModel& model, const std::vector<int>& runs) {
  std::vector<std::int64_t> left(model.question.nodes.size(), 0);
  for (std::size_t i = 0; i < runs.size(); ++i) left[at(model.runs[i].kind)] += runs[i];
  return left;
}

void each_loss(const model::Topology& topology, const CapacityModel& model, const LossLevel& level, int count,
               const Visit& visit) {
  const std::int64_t lost = std::min<std::int64_t>(count, level.domains());
  if (lost == 0) return;
  if (!level.overlap) {
    ByClass by_class{level, visit};
    for (const NodeKind& kind : model.question.nodes) by_class.left.push_back(kind.count);
    by_class.after.assign(level.classes.size(), 0);
    for (std::size_t i = level.classes.size(); i-- > 1;)
      by_class.after[i - 1] = by_class.after[i] + level.classes[i].size;
    by_class.choose(0, lost, 1);
    return;
  }
  std::vector<const LossDomain*> domains;
  for (const LossClass& each : level.classes)
    for (const LossDomain& domain : each.domains) domains.push_back(&domain);
  OneByOne{topology, model, domains, visit}.choose(0, lost);
}

void each_loss_of_goal(const model::Topology& topology, const CapacityModel& model, const LossLevel& level, int count,
                       const Visit& visit) {
  bool go_on = true;
  const Visit look = [&](const Lost& lost, const std::vector<std::int64_t>& left, std::int64_t alike) {
    go_on = visit(lost, left, alike);
    return go_on;
  };
  // The demand of a global service drops with its nodes, so losing fewer domains with usable nodes can be worse.
  const std::int64_t fewest = std::max<std::int64_t>(count - level.idle, 1);
  for (std::int64_t lost = std::min<std::int64_t>(count, level.domains()); lost >= fewest && go_on; --lost)
    each_loss(topology, model, level, static_cast<int>(lost), look);
  if (level.idle < count || !go_on) return;
  Lost idle;
  for (std::size_t i = 0; i < std::min(level.idle_first.size(), at(count)); ++i) idle.push_back(&level.idle_first[i]);
  std::vector<std::int64_t> all;
  for (const NodeKind& kind : model.question.nodes) all.push_back(kind.count);
  look(idle, all, 1);
}

}  // namespace planner::capacity
