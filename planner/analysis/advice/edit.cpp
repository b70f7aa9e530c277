#include "planner/analysis/advice/edit.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "planner/base/model/edit_topology.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/spread_labels.hpp"

namespace planner::advice {
namespace {

using NodesByName = std::map<std::string_view, model::NodeIndex>;

template <class T>
void append(std::vector<T>& to, const std::vector<T>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

/// As in compose/read_compose, a service whose compose file names nodes is not restricted to the workers.
void follow_compose_file(const model::Cluster& cluster, model::Service& service) {
  if (service.on_written || service.is_global() || cluster.live || cluster.control != model::Control::centralized)
    return;
  const auto names = [](const model::Text& each) { return each.where.file > 0 && stackfile::names_nodes(*each); };
  if (std::ranges::any_of(service.constraints, names))
    service.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker};
  else
    service.on = model::default_roles(cluster, model::find_stack(cluster, service.stack));
}

void change_service(model::Cluster& cluster, std::size_t index, const ServiceEdit& edit) {
  model::Service& service = cluster.services[index];
  text::SourceRange where;
  where.file = file_of(cluster, service);
  for (const model::Text& dropped : edit.dropped)
    std::erase_if(service.constraints, [&](const model::Text& each) { return *each == *dropped; });
  for (const std::string& added : edit.added) service.constraints.emplace_back(added, where);
  if (where.file > 0) follow_compose_file(cluster, service);
  if (!edit.spread.empty()) {
    service.preferences = {model::spread_over(edit.spread, where)};
    service.spread_written = true;
  }
  if (edit.one_per_node) service.max_per_node = 1;
  if (edit.second_replica) service.replicas = 2;
  if (edit.stop_first) service.update->order = "stop-first";
  if (edit.rollback_stops_first) service.rollback->order = "stop-first";
  if (edit.restarts) {
    service.restart->condition = "any";
    service.restart->max_attempts = 0;
  }
  if (edit.job) cluster.roles[index].optional = model::Optional::declared;
}

void add_labels(model::Topology& topology, std::vector<NodeLabel> labels, const NodesByName& nodes) {
  std::erase_if(labels, [&](const NodeLabel& label) { return topology.labels_unknown && !label.of_zone; });
  if (labels.empty()) return;
  std::set<model::NodeIndex> labelled;
  for (const NodeLabel& label : labels)
    for (const std::string& name : label.nodes) labelled.insert(nodes.at(name));
  model::separate_nodes(topology, labelled);
  for (const NodeLabel& label : labels)
    for (const std::string& name : label.nodes)
      model::set_label(topology.pools[topology.nodes[nodes.at(name)].pool].labels, label.key, label.value);
}

model::OutsideMember member_named(const model::Topology& topology, const std::string& name, const NodesByName& nodes) {
  if (const auto node = nodes.find(name); node != nodes.end()) return {std::nullopt, node->second};
  const auto place = std::ranges::find(topology.places, name, &model::Place::id);
  return {model::PlaceIndex(place - topology.places.begin()), std::nullopt};
}

/// Returns true if the edit changes something other than the services and the number of nodes.
bool changes_more(const Edit& edit) {
  return !edit.labels.empty() || !edit.links.empty() || !edit.members.empty() || edit.active_managers ||
         !edit.sharing.root.empty() || !edit.recipes.empty() || edit.managed || edit.swarm_provider || edit.heartbeat;
}

void merge_service(ServiceEdit& own, const ServiceEdit& other) {
  for (const model::Text& dropped : other.dropped)
    if (std::erase(own.added, *dropped) == 0) own.dropped.push_back(dropped);
  for (const std::string& added : other.added)
    if (std::ranges::count(own.added, added) == 0) own.added.push_back(added);
  if (!other.spread.empty()) own.spread = other.spread;
  if (other.runs_on) own.runs_on = other.runs_on;
  own.one_per_node = own.one_per_node || other.one_per_node;
  own.restarts = own.restarts || other.restarts;
  own.job = own.job || other.job;
  own.second_replica = own.second_replica || other.second_replica;
  own.stop_first = own.stop_first || other.stop_first;
  own.rollback_stops_first = own.rollback_stops_first || other.rollback_stops_first;
}

void merge_labels(std::vector<NodeLabel>& labels, const std::vector<NodeLabel>& more) {
  const bool has_zones = std::ranges::any_of(labels, &NodeLabel::of_zone);
  for (const NodeLabel& label : more) {
    const auto is_same = [&](const NodeLabel& known) {
      return known.key == label.key && (label.for_data || (known.value == label.value && known.nodes == label.nodes));
    };
    if (!(has_zones && label.of_zone) && std::ranges::none_of(labels, is_same)) labels.push_back(label);
  }
}

}  // namespace

bool only_adds_nodes(const Edit& edit) { return !edit.nodes.empty() && edit.services.empty() && !changes_more(edit); }

bool is_empty(const Edit& edit) {
  const auto changes_a_key = [](const auto& service) {
    const ServiceEdit& each = service.second;
    return !each.dropped.empty() || !each.added.empty() || !each.spread.empty() || each.one_per_node || each.restarts ||
           each.job || each.second_replica || each.stop_first || each.rollback_stops_first;
  };
  return std::ranges::none_of(edit.services, changes_a_key) && edit.nodes.empty() && !changes_more(edit);
}

bool is_same_node(const NewNode& a, const NewNode& b) {
  const auto traits = [](const NewNode& node) {
    const model::Pool& pool = node.pool;
    return std::tie(node.name, node.domains, pool.place, pool.role, pool.availability, pool.in_swarm, pool.down,
                    pool.cpus, pool.memory, pool.generic, pool.arch, pool.os, pool.labels, pool.engine_labels,
                    pool.instance_type);
  };
  return traits(a) == traits(b);
}

void merge(Edit& edit, const Edit& more) {
  for (const auto& [index, other] : more.services) merge_service(edit.services[index], other);
  edit.active_managers = edit.active_managers || more.active_managers;
  append(edit.nodes, more.nodes);
  merge_labels(edit.labels, more.labels);
  append(edit.links, more.links);
  for (const auto& [quorum, members] : more.members) edit.members[quorum] = members;

  if (!more.sharing.root.empty()) edit.sharing.root = more.sharing.root;
  edit.sharing.volumes.insert(more.sharing.volumes.begin(), more.sharing.volumes.end());
  edit.sharing.paths.insert(more.sharing.paths.begin(), more.sharing.paths.end());
  append(edit.recipes, more.recipes);
  if (more.managed) edit.managed = more.managed;
  if (more.swarm_provider) edit.swarm_provider = more.swarm_provider;
  if (more.heartbeat) edit.heartbeat = more.heartbeat;
}

model::Cluster edited(model::Cluster cluster, const Edit& edit) {
  const bool planned = cluster.is_planned();
  if (planned) stackfile::remove_spread_labels(cluster);
  for (const NewNode& node : edit.nodes) model::insert_node(cluster, node.name, node.pool, node.domains);
  for (model::Pool& pool : cluster.topology.pools)
    if (edit.active_managers && pool.role == model::Role::manager) pool.availability = model::Availability::active;
  NodesByName nodes;
  for (const model::NodeIndex node : cluster.topology.nodes.indices())
    nodes.emplace(cluster.topology.nodes[node].id, node);
  add_labels(cluster.topology, edit.labels, nodes);
  for (const auto& [index, change] : edit.services) {
    change_service(cluster, index, change);
    if (!change.runs_on || !cluster.live || !cluster.live->shows_tasks) continue;
    std::erase_if(cluster.live->tasks, [own = index](const model::RunningTask& task) { return task.service == own; });
    for (const std::string& name : *change.runs_on) cluster.live->tasks.push_back({index, nodes.at(name)});
  }
  for (const auto& [from, to] : edit.links) cluster.links.push_back({from, to, {}, {}, {}, {}});
  for (const auto& [quorum, names] : edit.members) {
    cluster.quorums[quorum].members.clear();
    for (const std::string& name : names)
      cluster.quorums[quorum].members.push_back(member_named(cluster.topology, name, nodes));
  }
  if (planned) stackfile::add_spread_labels(cluster);
  return cluster;
}

int file_of(const model::Cluster& cluster, const model::Service& service) {
  return model::origin_of(cluster, service).file;
}

}  // namespace planner::advice
