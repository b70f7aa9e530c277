#include "planner/output/scripts/label_groups.hpp"

#include <unordered_map>

#include "planner/base/model/node_labels.hpp"
#include "planner/input/stackfile/pin_labels.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/machine_lines.hpp"

namespace planner::scripts {
namespace {

/// Labels contain no NUL, so equal keys mean equal sets.
std::string key_of(const model::Labels& labels) {
  std::string key;
  for (const auto& [name, value] : labels) {
    key += name;
    key += '\0';
    key += value;
    key += '\0';
  }
  return key;
}

void append_labels(Shell& script, const model::Labels& labels) {
  script += "  labelled";
  for (const auto& [name, value] : labels) script += Shell(" {}", name + "=" + value);
  script += "\n";
}

void append_names(Shell& script, const model::Topology& topology, const LabelGroup& group) {
  std::vector<std::string> names;
  for (const model::PoolIndex pool : group.pools)
    for (const model::NodeIndex node : model::nodes_of(topology.pools[pool])) names.push_back(topology.nodes[node].id);
  append_machine_lines(script, "nodes", names);
}

void append_pools(Shell& script, const model::Topology& topology, const LabelGroup& group) {
  for (const model::PoolIndex index : group.pools) {
    const model::Pool& pool = topology.pools[index];
    if (!pool.scaling) continue;
    script += Shell("  pool {} {}\n", fmt::format("{} {}s", topology.places[pool.place].id, model::name_of(pool.role)),
                    pool.match);
  }
}

/// The stacks may be outside the spec, so any custom label may be a pin.
void append_custom_labels(Shell& script, const model::Cluster& cluster) {
  for (const auto& label : stackfile::find_custom_labels(cluster.topology, stackfile::data_services_of(cluster)))
    script += Shell("  {} {}\n", label.replicas == 1 ? "only_first" : "only_as_planned", label.text());
}

}  // namespace

std::vector<LabelGroup> group_by_labels(const model::Topology& topology) {
  std::vector<LabelGroup> groups;
  std::unordered_map<std::string, std::size_t> known;
  const std::vector<std::string> levels = model::level_labels(topology);
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    if (!pool.in_swarm || (pool.node_count == 0 && !pool.scaling)) continue;
    model::Labels labels = model::labels_of_pool(topology, index, levels);
    const auto [at, is_new] = known.try_emplace(key_of(labels), groups.size());
    if (is_new) groups.push_back({std::move(labels), {}});
    groups[at->second].pools.push_back(index);
  }
  return groups;
}

void append_label_plan(Shell& script, const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  script += Shell("\nswarm_id={}\n", cluster.swarm_id);
  script += "\n# The plan: each set of labels, followed by the nodes and pools that have it.\nplan() {\n";
  for (const LabelGroup& group : group_by_labels(topology)) {
    append_labels(script, group.labels);
    append_names(script, topology, group);
    append_pools(script, topology, group);
  }
  append_custom_labels(script, cluster);
  script += "}\n";
}

}  // namespace planner::scripts
