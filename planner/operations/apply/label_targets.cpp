#include "planner/operations/apply/label_targets.hpp"

#include <fmt/format.h>

#include <utility>

#include "planner/analysis/drift/differences.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::apply {
namespace {

/// drift::match_nodes prefers a node that is not down. Here only a Ready one counts.
live::Swarm with_others_down(live::Swarm dump) {
  for (live::Node& node : dump.nodes) {
    if (!is_ready(node)) node.state = "down";
    if (node.manager) node.manager = live::RaftMember();
  }
  return dump;
}

class TargetFinder {
 public:
  TargetFinder(const live::Swarm& dump, const migration::Side& spec)
      : dump_(dump),
        spec_(spec),
        topology_(spec.cluster.topology),
        matched_(drift::match_nodes(topology_, with_others_down(dump))),
        scaled_(topology_.pools.size(), 0) {
    for (const live::Node& node : dump.nodes)
      if (is_ready(node))
        ready_[node.hostname].push_back(node.id);
      else
        gone_[node.hostname].push_back(fmt::format("{} is {}", node.id, node.state));
  }

  LabelTargets find() {
    for (const model::NodeIndex node : matched_.absent)
      refuse(fmt::format("No node of this Swarm has the host name {}.", topology_.nodes[node].id));
    for (const drift::RunningNode& running : matched_.running)
      if (running.node)
        add_named(running);
      else if (is_ready(dump_.nodes[running.number]))
        add_unnamed(running);
    for (const model::PoolIndex pool : topology_.pools.indices()) note_pool(pool);
    add_changes();
    found_.count = static_cast<int>(ids_.size());
    return std::move(found_);
  }

 private:
  void refuse(std::string message) {
    found_.problems.push_back(
        {"", std::move(message),
         "Join new nodes with swarmplan migrate --apply, or remove them from the spec. docker node rm "
         "removes a node that has left for good."});
  }

  std::string title_of(model::PoolIndex index) const {
    const model::Pool& pool = topology_.pools[index];
    return fmt::format("{} {}s", topology_.places[pool.place].id, model::name_of(pool.role));
  }

  void add_named(const drift::RunningNode& running) {
    const live::Node& node = dump_.nodes[running.number];
    const std::string& name = topology_.nodes[*running.node].id;
    const std::vector<std::string>&ready = ready_[name], &gone = gone_[name];
    ids_[running.name] = node.id;
    if (!is_ready(node))
      found_.notes.push_back(fmt::format("{} is not Ready ({}). It gets its labels all the same.", name,
                                         text::enumerate(gone_[node.hostname])));
    else if (ready.size() > 1)
      refuse(fmt::format("{} Ready nodes have the host name {} ({}).", ready.size(), name, text::enumerate(ready)));
    else if (!gone.empty())
      found_.notes.push_back(fmt::format("{} is also the host name of a node that is gone ({}): docker node rm it",
                                         name, text::enumerate(gone)));
  }

  void add_unnamed(const drift::RunningNode& running) {
    const live::Node& node = dump_.nodes[running.number];
    const std::vector<model::PoolIndex> pools = drift::scaling_pools_of(topology_, node);
    if (pools.empty()) {
      found_.notes.push_back(
          fmt::format("{} does not know {} ({}), so it gets no labels. A node without labels makes "
                      "Swarm spread replicas unevenly.",
                      spec_.file, node.hostname, node.id));
    } else if (pools.size() > 1) {
      found_.problems.push_back({"",
                                 fmt::format("{} matches {} pools, such as {} and {}.", live::name_of(node),
                                             pools.size(), title_of(pools[0]), title_of(pools[1])),
                                 "Give each pool a `match` that no other pool shares."});
    } else {
      ids_[running.name] = node.id;
      ++scaled_[pools.front()];
    }
  }

  void note_pool(model::PoolIndex index) {
    const model::Pool& pool = topology_.pools[index];
    if (!pool.scaling || !pool.in_swarm) return;
    if (pool.match.empty())
      found_.notes.push_back(title_of(index) + ": the spec has no match for this pool, so its nodes get no labels");
    else if (scaled_[index] < pool.scaling->min)
      found_.notes.push_back(fmt::format(
          "{}: {} Ready nodes match {}, and the spec says at least {}. Run this again when they have joined.",
          title_of(index), scaled_[index], pool.match, pool.scaling->min));
  }

  void add_changes() {
    for (const drift::Difference& difference : drift::node_differences(topology_, dump_, matched_, {spec_.file})) {
      const auto id = ids_.find(difference.node);
      if (difference.kind != drift::Kind::label || id == ids_.end()) continue;
      NodeChange& change = found_.changes[id->second];
      if (difference.planned)
        change.add.emplace_back(difference.what, *difference.planned);
      else
        change.remove.push_back(difference.what);
    }
  }

  const live::Swarm& dump_;
  const migration::Side& spec_;
  const model::Topology& topology_;
  const drift::MatchedNodes matched_;
  IndexedVector<model::PoolIndex, int> scaled_;                   // the Ready nodes of each pool that scales
  std::map<std::string, std::vector<std::string>> ready_, gone_;  // by host name
  std::map<std::string, std::string> ids_;                        // of the targets, by their names in a Difference
  LabelTargets found_;
};

}  // namespace

LabelTargets find_label_targets(const live::Swarm& nodes, const migration::Side& spec) {
  return TargetFinder(nodes, spec).find();
}

}  // namespace planner::apply
